import { newId } from '#shared/base/ids'
import type { SlotRange } from '#shared/selling/block'
import { slotState } from '#shared/selling/occupancy'
import { stateOf } from '../../../../data/replica'
import { venue } from '../../venue'
import { bestSeats, type ChaosWindow, manager, newIds, unchecked } from '../window'
import type { ChaosOperation } from './operation'

const { eventId, hall } = venue
const kinds = ['house', 'kill', 'press', 'companion'] as const
/** How many seats to check when looking for blocks. Only the best seats are ever blocked. */
const lookedAt = 400

const rangeOf = (slot: number): SlotRange => ({ areaId: hall.areaId, first: slot, last: slot })

/** A few of the best seats, each as its own range because they need not be neighbours. */
const someSeats = (window: ChaosWindow) =>
  bestSeats(window, 3).flatMap(want => (want.pick === 'slot' ? rangeOf(want.slot) : []))

/** The seats that this terminal shows as blocked. */
function blockedSeats({ terminal }: ChaosWindow): number[] {
  const claims = terminal.replica.state.inventories.get(eventId)?.areas.get(hall.areaId)?.claims
  if (!claims) return []
  return Array.from({ length: lookedAt }, (_, slot) => slot).filter(
    slot => stateOf(claims, slot) === slotState.blocked,
  )
}
const hasBlocked = (window: ChaosWindow) => blockedSeats(window).length > 0
const someBlocked = (window: ChaosWindow) =>
  window.random.shuffled(blockedSeats(window)).slice(0, 1 + window.random.below(3))

/** Operations that block and unblock seats. */
export const blockOperations = [
  {
    name: 'block for a while',
    weight: 0.6,
    async run(window) {
      const { clock, random } = window
      await block(window, { releaseAt: new Date(clock.now() + 2_000 + random.below(5_000)).toISOString() })
    },
  },
  { name: 'block', weight: 0.6, run: async window => void (await block(window, {})) },
  {
    name: 'block a basket',
    weight: 0.3,
    can: ({ held }) =>
      held.at(-1)?.lines.every(line => line.areaId === hall.areaId && line.eventId === eventId) === true,
    async run({ terminal, recorder, held }) {
      const basketId = held.pop()?.basketId ?? ''
      const operationId = newId()
      await recorder.attempt('block a basket', { does: 'administer', operationId }, () =>
        terminal.selling.blocks.blockBasket(manager, { operationId, basketId, kind: 'house', reason: '' }),
      )
    },
  },
  {
    name: 'unblock',
    weight: 0.6,
    can: hasBlocked,
    async run(window) {
      const { terminal, recorder } = window
      const step = { operationId: newId(), eventId, ranges: someBlocked(window).map(rangeOf) }
      // The audit trail records this step as part 1 of the operation.
      const subject = { does: 'administer', operationId: `${step.operationId}.1` } as const
      await recorder.attempt('unblock', subject, () => terminal.selling.blocks.unblock(manager, step))
    },
  },
  {
    name: 'unblock into a basket',
    weight: 0.8,
    can: hasBlocked,
    async run(window) {
      const { terminal, recorder, random } = window
      const ids = newIds()
      const ticketType = random.pick(hall.ticketTypes)
      const wanted = someBlocked(window).map(slot => ({
        eventId,
        areaId: hall.areaId,
        slot,
        ticketType,
        priceType: 'adult',
      }))
      const subject = { does: 'open-basket', basketId: ids.basketId } as const
      const told = await recorder.attempt('unblock into a basket', subject, () =>
        terminal.selling.blocks.unblockIntoBasket(manager, { operationId: newId(), ...ids, wanted }),
      )
      if (told.outcome === 'ok') window.held.push({ ...ids, lines: told.value.stored.lines })
    },
  },
  {
    name: 'add to a guest list',
    writes: ['holds.addGuests'],
    notIn: 'restores',
    weight: 0.3,
    async run(window) {
      const kind = await block(window, {})
      const guests = [{ name: `Guest ${window.random.below(1_000)}`, count: 1, host: 'Director' }]
      if (kind)
        await unchecked(window, 'add to a guest list', () =>
          window.terminal.holds.addGuests(manager, {
            eventId,
            from: { kind, reason: 'Guests' },
            reason: 'Press',
            guests,
          }),
        )
    },
  },
] satisfies ChaosOperation[]

async function block(window: ChaosWindow, until: { releaseAt?: string }) {
  const { terminal, recorder, random } = window
  const ranges = someSeats(window)
  if (ranges.length === 0) return undefined
  const step = { operationId: newId(), eventId, ranges, kind: random.pick(kinds), reason: 'Guests', ...until }
  const { operationId } = step
  await recorder.attempt(
    until.releaseAt ? 'block for a while' : 'block',
    { does: 'administer', operationId },
    () => terminal.selling.blocks.block(manager, step),
  )
  return step.kind
}
