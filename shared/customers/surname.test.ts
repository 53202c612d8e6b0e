import { expect, it } from 'vitest'
import { bySurname, surnameFirst } from './surname'

it('files people under their surnames, as a box of envelopes does', () => {
  const people = [
    undefined,
    'Ann O’Neill',
    'Zoe Ångström',
    'de Valera, Tom',
    'Okafor',
    'Seán Ó Dálaigh',
    ' Bo  Li ',
  ].map(name => ({ name }))
  expect(people.sort(bySurname).map(({ name }) => name && surnameFirst(name))).toEqual([
    'Ångström, Zoe',
    'de Valera, Tom',
    'Li, Bo',
    'Ó Dálaigh, Seán',
    'Okafor',
    'O’Neill, Ann',
    undefined,
  ])
})
