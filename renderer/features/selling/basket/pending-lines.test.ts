import { expect, it } from 'vitest'
import { billOf } from '../../../sale/rules/bill'
import { heldSeat } from '../../../testing/tickets'
import type { Gathering } from '../desk'
import { withPending } from './pending-lines'

const prices = [
  { priceType: 'adult', name: 'Adult', priceMinor: 6_800 },
  { priceType: 'child', name: 'Child', priceMinor: 3_400 },
]

function linesWith(heldAdults: number, priceTypes: string[]) {
  const lines = Array.from({ length: heldAdults }, (_, slot) => heldSeat(slot))
  const { eventId, eventName, eventStart, ticketType } = heldSeat(0)
  const names = { eventName, eventStart, ticketName: 'A', prices }
  const pending: Gathering = { eventId, ticketType, priceTypes, accessible: 0, names }
  return withPending(billOf({ lines, currency: 'EUR' }, []).groups, [pending]).flatMap(group => group.lines)
}

it('gives each of a few pending seats its own line, below the held seats', () => {
  expect(linesWith(1, ['adult', 'child'])).toMatchObject([
    { kind: 'seat' },
    { kind: 'pending', count: 1, detail: expect.stringContaining('Adult') },
    { kind: 'pending', count: 1, detail: expect.stringContaining('Child') },
  ])
})

it('gives many pending seats the one line that they will be collapsed into', () => {
  expect(linesWith(0, Array(40).fill('child'))).toMatchObject([{ kind: 'pending', count: 40 }])
})

it('adds no line for seats that will join a collapsed line', () => {
  expect(linesWith(8, ['adult', 'adult', 'child'])).toMatchObject([
    { kind: 'folded', pendingCount: 2 },
    { kind: 'pending', count: 1 },
  ])
})
