import { expect, it } from 'vitest'
import { slotState } from '#shared/selling/occupancy'
import type { Replica } from '../../data/replica'
import { areaOf } from '../../data/replica/inventories'
import { setSlot } from '../../data/replica/packed-claims'
import { emptyState, nothingTouched } from '../../data/replica/state'
import { seededRandom } from '../demo/venue/random'
import { openChannel } from './channel'

const capacity = 50_000

function arena() {
  const state = { ...emptyState(), revision: 1 }
  const kept = areaOf(state, 'final', 'all')
  const value = { kind: 'general-admission', eventId: 'final', areaId: 'all', name: 'All', capacity } as const
  kept.area = { value, modRevision: 1 }
  const channel = openChannel({ state, epoch: 'cluster' } as Replica, 'final')
  const sell = (slots: number[]) => {
    for (const slot of slots) setSlot(kept.claims, slot, slotState.sold)
    const touched = { ...nothingTouched(), slots: new Map([['final', new Map([['all', new Set(slots)]])]]) }
    channel.take(touched, ++state.revision)
  }
  return { channel, sell }
}

it('encodes which of 50,000 places are unavailable in under 10 kB when half are sold at random', () => {
  const { channel, sell } = arena()
  const random = seededRandom(1)
  const slots = Array.from({ length: capacity }, (_, slot) => slot)
  const sold = slots.filter(() => random.pick([true, false]))
  sell(sold)
  expect(channel.bytesSince(0).length).toBeLessThan(10_000)
  const bits = atob(channel.availability().areas[0]?.notFree ?? '')
  expect(slots.filter(slot => (bits.charCodeAt(slot >> 3) >> (slot & 7)) & 1)).toEqual(sold)
})

it('builds one message for all readers at a revision, and starts over for a reader that is too far behind', () => {
  const { channel, sell } = arena()
  for (let slot = 0; slot < 1_001; slot++) sell([slot])
  expect(channel.bytesSince(1_000)).toBe(channel.bytesSince(1_000))
  expect(channel.since(1_000)).toMatchObject({ areas: [{ notFree: [999, 1_000] }] })
  expect([channel.since(2).type, channel.since(1).type]).toEqual(['change', 'availability'])
})
