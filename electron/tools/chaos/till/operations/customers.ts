import { newId } from '#shared/base/ids'
import { cash } from '../tenders'
import {
  aBasket,
  type ChaosBasket,
  type ChaosWindow,
  hasBasket,
  manager,
  totalMinor,
  unchecked,
} from '../window'
import type { ChaosOperation } from './operation'
import { order } from './sales'

/** The pool is small, so that two tills sometimes use the same address concurrently. */
const addresses = Array.from({ length: 40 }, (_, n) => `Customer.${n}@example.org`)

/** Operations on customers. */
export const customerOperations = [
  {
    name: 'make a customer',
    weight: 1.5,
    run: window => make(window, { username: newId(), email: window.random.pick(addresses) }),
  },
  {
    name: 'commit for a customer',
    writes: ['selling.commit'],
    weight: 2,
    can: hasBasket,
    run: window => commitForCustomer(window, aBasket(window)),
  },
  {
    name: 'merge two customers',
    writes: ['customerRecords.merge'],
    notIn: 'restores',
    weight: 0.3,
    async run(window) {
      const [username, into] = await someCustomers(window)
      if (username && into)
        await unchecked(window, 'merge two customers', () =>
          window.terminal.customers.merge(manager, { username, into, isConfirmed: true }),
        )
    },
  },
  {
    // A run with restores has its own erasures, which spare some customers.
    name: 'erase a buyer',
    writes: ['customerRecords.erase'],
    notIn: 'chaos',
    weight: 0.3,
    async run(window) {
      const [username] = window.random.shuffled(window.sold.flatMap(({ order }) => order.buyer ?? []))
      if (username)
        await unchecked(window, 'erase a buyer', () =>
          window.terminal.customers.erase(manager, { username, operationId: newId() }),
        )
    },
  },
] satisfies ChaosOperation[]

async function someCustomers({ terminal, recorder, random }: ChaosWindow): Promise<string[]> {
  const found = await recorder.attempt('find a customer', { does: 'nothing-checked' }, () =>
    terminal.customers.find('customer', 10),
  )
  return found.outcome === 'ok' ? random.shuffled(found.value.map(({ username }) => username).sort()) : []
}

/** Sells a basket to a registered customer, if there is one. */
export async function commitForCustomer(window: ChaosWindow, basket: ChaosBasket): Promise<void> {
  const [buyer] = await someCustomers(window)
  const payments = cash(totalMinor(window, basket.lines))
  await order(window, basket, 'commit for a customer', (seller, from) =>
    window.terminal.selling.commit(seller, { ...from, buyer, payments }),
  )
}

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
