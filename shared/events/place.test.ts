import { expect, it } from 'vitest'
import { placeOf } from './place'
import { changedList, type ListEntry } from './venue-lists'

const venue = { name: 'The Mill', address: '1 Quay', city: 'Cork', timeZone: 'Europe/Dublin' }
const church = { name: 'St Anne’s', where: { street: 'Church St', postalCode: 'T23', city: 'Cobh' } }
const loft: ListEntry = { name: 'Loft', where: 'house' }
const known = { venue, hallNames: ['Great Hall', church.name], locations: [church, loft] }

it.each([
  ['great hall', 'great hall, The Mill, 1 Quay, Cork'],
  ['Loft', 'Loft, The Mill, 1 Quay, Cork'],
  ['The Mill', 'The Mill, 1 Quay, Cork'],
  ['St Anne’s', 'St Anne’s, Church St, Cobh T23'],
  ['The Park', 'The Park'],
])('directs a customer of %s to “%s”', (location, line) => {
  expect(placeOf({ location }, known).line).toBe(line)
})

it('changes a location’s address, but not after a concurrent edit or by merging into it', () => {
  const edit = (seen: ListEntry, wanted: ListEntry) =>
    changedList([church, loft], { kind: 'edit', seen, wanted })
  const moved = { ...church, where: { ...church.where, street: 'Hill Rd' } }
  expect(edit(church, moved)).toEqual([moved, loft])
  expect(edit(loft, { name: 'Loft' })).toEqual([church, { name: 'Loft' }])
  expect(edit(loft, { ...loft, name: church.name })).toEqual([church])
  expect(() => edit({ name: church.name }, moved)).toThrow('EDITED_MEANWHILE')
})
