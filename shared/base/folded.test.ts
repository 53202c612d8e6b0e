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
  ['Mueller', 'Jürgen Müller'],
  ['jurgen mue', 'Jürgen Müller'.normalize('NFD')],
  ['SCHRÖDER', 'Ute Schroeder'],
  ['aaberg soeren', 'Søren Åberg'],
  ['soren', 'Søren'],
  ['Mrs Lehane', 'Hannah Lehane'],
  ['maccarthy', 'Tim McCarthy'],
  ['mac carthy', 'Tim McCarthy'],
  ['mccar', 'Tim MacCarthy'],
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

it('finds words and email addresses by prefix, and telephone numbers in any format', () => {
  const text = searchText('María Okafor', { handles: ['m.o@example.com'], phone: '+353 87 123 4567' })
  const finds = (typed: string) => seeker(typed)(text)
  const meant = ['oka ma', 'M.O@exa', '087 1234567', '00353871234567', '4567']
  expect(meant.filter(finds)).toEqual(meant)
  expect(['ria', 'okaforx', 'com', '087 1234568', ' ,; '].filter(finds)).toEqual([])
})

it('does not treat every e after a vowel as an umlaut', () => {
  expect(answersTo('joe', 'John Quist')).toBe(false)
})

it.each([
  ['+49 30 55501', '030 55501'],
  ['0049 (0)30 55501', '030/55501'],
  ['+353 21 4321', '(021) 4321'],
  ['+1 555 0100', '555-0100'],
])('finds %s by %s, and vice versa', (abroad, home) => {
  const finds = (typed: string, phone: string) => seeker(typed)(searchText('Ute', { phone }))
  expect([finds(abroad, home), finds(home, abroad), finds(abroad, '040 55501')]).toEqual([true, true, false])
})

it('keeps a leading zero when searching by a telephone number’s last digits', () => {
  const found = (typed: string) =>
    ['087 555 0128', '020 912 8707', '+353 21 4321'].filter(phone => seeker(typed)(searchText('', { phone })))
  expect([found('0128'), found('0214')]).toEqual([['087 555 0128'], ['+353 21 4321']])
})
