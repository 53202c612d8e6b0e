import { newId } from '#shared/base/ids'
import { ticketsMinor } from '#shared/orders/order'
import { cash } from '../../../testing/terminal'
import { aBasket, type ChaosWindow, hasBasket, manager } from '../window'
import type { ChaosOperation } from './operation'
import { order } from './sales'

/** The pool is small, so that two tills sometimes use the same address concurrently. */
const addresses = Array.from({ length: 40 }, (_, n) => `Customer.${n}@example.org`)

/** Operations on customers. */
export const customerOperations: readonly ChaosOperation[] = [
  {
    name: 'make a customer',
    weight: 1.5,
    run: window => make(window, { username: newId(), email: window.random.pick(addresses) }),
  },
  {
    name: 'commit for a customer',
    weight: 2,
    can: hasBasket,
    async run(window) {
      const { terminal, recorder } = window
      const found = await recorder.attempt('find a customer', { does: 'nothing-checked' }, () =>
        terminal.customers.find('customer', 10),
      )
      if (found.outcome !== 'ok' || found.value.length === 0) return
      const { username: buyer } = window.random.pick(found.value)
      const basket = aBasket(window)
      const payments = cash(ticketsMinor(basket.lines))
      await order(window, basket, 'commit for a customer', (seller, from) =>
        terminal.selling.commit(seller, { ...from, buyer, payments }),
      )
    },
  },
]

/** Creates a customer. If the outcome is unknown, queues a retry with the same data. */
async function make(window: ChaosWindow, customer: { username: string; email: string }): Promise<void> {
  const { terminal, recorder, unsettled } = window
  const { username } = customer
  const told = await recorder.attempt('make a customer', { does: 'make-customer', username }, () =>
    terminal.customers.create(manager, { ...customer, name: `Customer ${username}` }),
  )
  const again = () => make(window, customer)
  if (told.outcome === 'unknown') unsettled.push({ again, settle: again })
}
