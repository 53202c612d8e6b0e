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
])('decides whether to send saved credentials to %s: %j, %j', (_, access, isShown) => {
  expect(completed({ ...access, namespace }, inUse)).toEqual(isShown ? credentials : { authority: 'A' })
})

it('sends no saved credentials to nodes certified by a different CA', () => {
  const { endpoints } = inUse
  expect(completed({ endpoints, namespace, authority: 'B' }, inUse)).toEqual({ authority: 'B' })
})

it('keeps the saved CA for a new address when the user leaves that field empty', () => {
  const open = { endpoints: ['https://bar:2379'], namespace, authority: undefined }
  expect(completed(open, inUse)).toEqual(credentials)
})

it('sends no credentials to a new address if no CA was saved', () => {
  const { authority: _, ...open } = credentials
  const there = { endpoints: ['https://bar:2379'], namespace }
  expect(completed(there, { ...inUse, credentials: open })).toEqual({ authority: undefined })
})

it('sends newly entered credentials, regardless of what was saved', () => {
  const given = { username: 'other', password: 'new' }
  const there = { endpoints: ['http://bar:2379'], namespace }
  expect(completed({ ...there, ...given }, inUse)).toEqual({ authority: 'A', ...given })
})
