import { expect, it } from 'vitest'
import { answersTo, searchText, seeker } from './folded'

it.each([
  ['ceili', 'The Big Céilí'],
  ['lodz', 'Łódź'],
  ['strassen', 'Straßenmusik'],
  ['fitzgerald', 'Aoife Byrne-Fitzgerald'],
  ['oconnor', 'Sinéad O’Connor-Test'],
  ['connor, sinead', 'Sinéad O’Connor'],
  ['o connor', 'Pat OConnor'],
  ['o’connor', 'Pat OConnor'],
  ['jean-pierre', 'Jean Pierre Dupont'],
  ['soren', 'Søren'],
  ['walesa', 'Wałęsa'],
  ['GROSSMANN', 'Großmann'],
  ['dorde', 'Đorđe'],
  ['aethelred', 'Æthelred'],
  ['ışık', 'Zeynep Işık'],
  ['vanderberg', 'Jo van der Berg'],
  ['ΟΔΥΣ', 'Οδυσσέας'],
])('%s finds %s', (typed, name) => {
  expect(answersTo(typed, name)).toBe(true)
})

it('finds a word by its beginning, an address by its own, and a telephone number however it is written', () => {
  const text = searchText('María Okafor', { handles: ['m.o@example.com'], phone: '+353 87 123 4567' })
  const finds = (typed: string) => seeker(typed)(text)
  const meant = ['oka ma', 'M.O@exa', '087 1234567', '00353871234567', '4567']
  expect(meant.filter(finds)).toEqual(meant)
  expect(['ria', 'okaforx', 'com', '087 1234568', ' ,; '].filter(finds)).toEqual([])
})
