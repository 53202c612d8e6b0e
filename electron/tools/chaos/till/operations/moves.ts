import { isRefusal } from '#shared/contract/refusals'
import { aBasket, type ChaosWindow, forget, hasBasket, newIds } from '../window'
import type { ChaosOperation } from './operation'

/** The open baskets of all terminals, as this terminal's replica shows them. */
const standing = ({ terminal }: ChaosWindow) =>
  [...terminal.replica.state.baskets.values()].map(({ value }) => value)
const aside = (window: ChaosWindow) => standing(window).filter(basket => basket.aside)
const elsewhere = (window: ChaosWindow) =>
  standing(window).filter(({ terminalId }) => terminalId !== window.terminal.id)

/** Operations that park a basket or take one over from another terminal. */
export const moveOperations: readonly ChaosOperation[] = [
  {
    name: 'put aside',
    weight: 1,
    can: hasBasket,
    async run(window) {
      const { terminal, recorder } = window
      const basket = aBasket(window)
      const { basketId } = basket
      const newBasketId = newIds().basketId
      const told = await recorder.attempt('put aside', { does: 'open-basket', basketId: newBasketId }, () =>
        terminal.selling.baskets.putAside(terminal.seller, {
          basketId,
          newBasketId,
          customerName: 'A Customer',
          forMs: 60_000,
        }),
      )
      if (told.outcome !== 'refused') forget(window, basket)
    },
  },
  {
    name: 'recall',
    weight: 3,
    can: window => aside(window).length > 0,
    async run(window) {
      const { terminalId, basketId } = window.random.pick(aside(window))
      await takeHere(window, 'recall', { terminalId, basketId })
    },
  },
  {
    name: 'take over',
    weight: 0.7,
    can: window => elsewhere(window).length > 0,
    async run(window) {
      const { terminalId, basketId } = window.random.pick(elsewhere(window))
      await takeHere(window, 'takeOver', { terminalId, basketId })
    },
  },
  {
    name: 'free',
    weight: 0.5,
    can: window => standing(window).length > 0,
    async run(window) {
      const { terminal, recorder, random } = window
      const { terminalId, basketId, lines } = random.pick(standing(window))
      const places = random.next() < 0.5 ? lines.slice(0, 1) : undefined
      await recorder.attempt('free', { does: 'nothing-checked' }, () =>
        terminal.selling.baskets.free(terminal.seller, { terminalId, basketId, places }),
      )
    },
  },
  {
    name: 'extend',
    weight: 1.5,
    can: hasBasket,
    async run(window) {
      const { terminal, recorder } = window
      const basket = aBasket(window)
      const { basketId } = basket
      const newBasketId = newIds().basketId
      const told = await recorder.attempt('extend', { does: 'nothing-checked' }, () =>
        terminal.selling.baskets.extend(terminal.seller, { basketId, newBasketId }),
      )
      if (told.outcome === 'ok') basket.basketId = told.value.stored.basketId
      if (told.outcome === 'unknown') forget(window, basket)
    },
  },
  {
    name: 'hold a group',
    weight: 0.3,
    can: ({ held }) => held.length === 0,
    async run(window) {
      const { terminal, recorder, random } = window
      const ids = newIds()
      const part = { pick: 'any', eventId: 'matinee', ticketType: 'floor', priceType: 'adult' } as const
      const hold = (count: number) =>
        terminal.selling.hold(terminal.seller, { ...ids, wanted: [{ ...part, count }] })
      // This is not checked, because a group that cannot be held in full still opens a basket, which is then released.
      const told = await recorder.attempt('hold a group', { does: 'nothing-checked' }, async () => {
        await hold(100)
        return hold(1 + random.below(100)).catch(async (error: unknown) => {
          if (isRefusal(error)) await terminal.selling.release(ids.basketId)
          throw error
        })
      })
      if (told.outcome === 'ok') window.held.push({ ...ids, lines: told.value.stored.lines })
    },
  },
]

async function takeHere(
  window: ChaosWindow,
  how: 'recall' | 'takeOver',
  name: { terminalId: string; basketId: string },
): Promise<void> {
  const { terminal, recorder } = window
  const { basketId: newBasketId, orderId } = newIds()
  const told = await recorder.attempt(how, { does: 'open-basket', basketId: newBasketId }, () =>
    terminal.selling.baskets[how](terminal.seller, { ...name, newBasketId, orderId }),
  )
  if (told.outcome === 'ok')
    window.held.push({ basketId: newBasketId, orderId, lines: told.value.stored.lines })
}
