import { expect, it, vi } from 'vitest'
import { type LastSale, openSale, type PaymentAttempt } from '../../../sale/payment/sale'
import { createTillStore } from '../../../sale/till-store'
import { eventsOf, noEvents, useEvents } from '../../../stores/events'
import { type PlannedInventory, useInventory } from '../../../stores/inventory'
import { memoryStorage } from '../../../testing/memory'
import { settled } from '../../../testing/scripted-selling'
import { createTypeAhead } from '../../../ui/type-ahead'
import { awaitedInventory, awaitedSale } from './awaited'

/** Simulates a cashier whose key presses wait for `awaited`. `done` lists the keys that were handled, in order. */
function hand(awaited: () => Promise<boolean> | undefined, longestMs?: number) {
  const done: string[] = []
  const onForgotten = vi.fn()
  const shown = () => Promise.resolve()
  const typeAhead = createTypeAhead({ shown, onForgotten, ...(longestMs !== undefined && { longestMs }) })
  const press = (...keys: string[]) => {
    for (const key of keys) {
      const act = { awaited, carryOut: () => void done.push(key) }
      if (!typeAhead.keep(act)) act.carryOut()
    }
  }
  return { done, press, onForgotten, typeAhead }
}

/** A till whose sale is being confirmed. */
function paying() {
  const till = createTillStore(memoryStorage())
  till.setState({ sale: { step: 'paying', attempt: {} as PaymentAttempt } })
  const sold = async () => {
    // In the same order as the real till: reopen first, then set the last sale.
    till.setState({ sale: openSale })
    till.setState({ lastSale: {} as LastSale })
    await settled()
  }
  return { till, sold, ...hand(() => awaitedSale(till)) }
}

it('queues input for the next customer until the previous sale is confirmed, then replays it in order', async () => {
  const { done, press, sold } = paying()
  press('F1', 'F1', 'Ctrl+Enter', ...'Zimmermann')
  expect(done).toEqual([])
  await sold()
  expect(done.join(' ')).toBe('F1 F1 Ctrl+Enter Z i m m e r m a n n')
  press('F1')
  expect(done).toHaveLength(14)
})

it('discards queued input and reports it when the sale fails', async () => {
  const { till, done, press, onForgotten } = paying()
  press('F1', 'Enter')
  till.setState({ sale: openSale })
  await settled()
  expect(done).toEqual([])
  expect(onForgotten).toHaveBeenCalledOnce()
})

it('waits again if a replayed action starts another request', async () => {
  const answers: ((isMeant: boolean) => void)[] = []
  let asked: Promise<boolean> | undefined
  const ask = () => {
    asked = new Promise(resolve => answers.push(resolve))
  }
  const { done, press, typeAhead } = hand(() => asked)
  const answer = async () => {
    asked = undefined
    answers.shift()?.(true)
    await settled()
  }
  ask()
  typeAhead.keep({ awaited: () => asked, carryOut: ask })
  press('F1')
  await answer()
  expect(done).toEqual([])
  await answer()
  expect(done).toEqual(['F1'])
})

it('discards input that has been queued for too long', async () => {
  const { done, press, onForgotten } = hand(() => new Promise(() => {}), 5)
  press('F1')
  await vi.waitFor(() => expect(onForgotten).toHaveBeenCalledOnce())
  expect(done).toEqual([])
})

it('defers keys that arrive in the same tick until the earlier ones have rendered', async () => {
  const { done, press } = hand(() => undefined)
  press('I', 'a', 'b')
  expect(done).toEqual(['I'])
  await settled()
  expect(done).toEqual(['I', 'a', 'b'])
})

it('queues keys for a newly chosen event until its places have loaded', async () => {
  const { done, press, onForgotten } = hand(awaitedInventory)
  useInventory.setState({ status: 'loading', eventId: 'salt-road' }, true)
  press('F1', 'F1', 'Enter')
  expect(done).toEqual([])
  useInventory.setState(
    { status: 'shown', eventId: 'salt-road', inventory: {} as PlannedInventory, revision: 1 },
    true,
  )
  await settled()
  expect(done).toEqual(['F1', 'F1', 'Enter'])

  useInventory.setState({ status: 'loading', eventId: 'night-freight' }, true)
  press('F1')
  // Another event is chosen in the meantime.
  useInventory.setState({ status: 'loading', eventId: 'butter-road' }, true)
  await settled()
  expect(done).toHaveLength(3)
  expect(onForgotten).toHaveBeenCalledOnce()
  useInventory.setState({ status: 'none' }, true)
})

it('queues keys after sign-in until the event list and the opened event’s places have loaded', async () => {
  const { done, press } = hand(awaitedInventory)
  useEvents.setState(noEvents)
  press('F1')
  useEvents.setState(eventsOf([]))
  useInventory.setState({ status: 'loading', eventId: 'salt-road' }, true)
  await settled()
  expect(done).toEqual([])
  useInventory.setState(
    { status: 'shown', eventId: 'salt-road', inventory: {} as PlannedInventory, revision: 1 },
    true,
  )
  await vi.waitFor(() => expect(done).toEqual(['F1']))
  useInventory.setState({ status: 'none' }, true)
})

it('releases queued keys after sign-in when nothing is on sale', async () => {
  const { done, press } = hand(awaitedInventory)
  useEvents.setState(noEvents)
  press('/')
  expect(done).toEqual([])
  useEvents.setState(eventsOf([]))
  await vi.waitFor(() => expect(done).toEqual(['/']))
})
