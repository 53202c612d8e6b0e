import { expect, it } from 'vitest'
import { completed } from './kept-credentials'

const credentials = { authority: 'A', certificate: 'C', key: 'K', username: 'till', password: 'secret' }
const inUse = { endpoints: ['http://foyer:2379', 'https://foyer:2381'], credentials }
const namespace = 'ticketcd/'

it.each([
  ['the same nodes', { endpoints: inUse.endpoints }, true],
  ['others with a certificate of the same authority', { endpoints: ['https://bar:2379'] }, true],
  ['others that show none', { endpoints: ['http://foyer:2379', 'http://bar:2379'] }, false],
  ['a node that is not encrypted any more', { endpoints: ['http://foyer:2381'] }, false],
])('shows to %s what was saved: %j, %j', (_, access, isShown) => {
  expect(completed({ ...access, namespace }, inUse)).toEqual(isShown ? credentials : { authority: 'A' })
})

it('shows nothing that was saved to whoever another authority vouches for', () => {
  const { endpoints } = inUse
  expect(completed({ endpoints, namespace, authority: 'B' }, inUse)).toEqual({ authority: 'B' })
})

it('has no other authority vouch for a new address because somebody leaves that open', () => {
  const open = { endpoints: ['https://bar:2379'], namespace, authority: undefined }
  expect(completed(open, inUse)).toEqual(credentials)
})

it('shows nothing to a new address where no authority was saved', () => {
  const { authority: _, ...open } = credentials
  const there = { endpoints: ['https://bar:2379'], namespace }
  expect(completed(there, { ...inUse, credentials: open })).toEqual({ authority: undefined })
})

it('shows what is given now, whatever was saved', () => {
  const given = { username: 'other', password: 'new' }
  const there = { endpoints: ['http://bar:2379'], namespace }
  expect(completed({ ...there, ...given }, inUse)).toEqual({ authority: 'A', ...given })
})
