import { expect, it } from 'vitest'
import { emptyStaffDraft, hasPin, recordOf, staffProblems } from './staff-draft'

const mira = { username: 'mira', name: 'Mira Okafor', role: 'manager' as const, state: 'active' as const }

it.each([
  [{}, {}, []],
  [{ name: ' ' }, {}, ['name']],
  [{}, { password: 'short' }, ['password']],
  [{}, { password: '  eight  ' }, []],
  [{}, { pin: '471' }, ['pin']],
  [{}, { pin: '47a1' }, ['pin']],
  [{}, { pin: '٤٧١١' }, ['pin']],
  [{}, { pin: '4711' }, []],
])('validates an admin’s changes: %j %j', (changes, secrets, fields) => {
  const record = { ...recordOf(mira), ...changes }
  expect(Object.keys(staffProblems(mira, record, { ...emptyStaffDraft, ...secrets }))).toEqual(fields)
})

it('asks for a PIN only for staff who can sign in', () => {
  expect(hasPin(mira)).toBe(true)
  expect(hasPin({ ...mira, role: 'cashier' })).toBe(true)
  expect(hasPin({ ...mira, state: 'disabled' })).toBe(false)
})
