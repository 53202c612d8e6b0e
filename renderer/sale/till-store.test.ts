import { describe, expect, it } from 'vitest'
import { memoryStorage } from '../testing/memory'
import { heldSeat, picked } from '../testing/tickets'
import type { PaymentAttempt } from './payment/sale'
import { createTillStore, emptyTill, saleIds, stillAsked } from './till-store'

const attempt: PaymentAttempt = {
  orderId: 'order',
  way: 'cash',
  basketId: 'basket',
  totalMinor: 5_900,
  tenderedMinor: 6_000,
  currency: 'EUR',
  ticketCount: 2,
  label: 'Row F, 9–10',
  places: [{ eventId: 'suites', areaId: 'stalls', slot: 9 }],
  sentAt: 1,
}

describe('createTillStore', () => {
  it('restores its basket and picks after a reload', () => {
    const memory = memoryStorage()
    createTillStore(memory).setState({ basketId: 'basket', orderId: 'order', picks: [picked(2)] })
    expect(createTillStore(memory).getState()).toEqual({
      ...emptyTill,
      basketId: 'basket',
      orderId: 'order',
      picks: [picked(2)],
    })
  })

  it('checks the outcome of a sale in progress after a reload', () => {
    const memory = memoryStorage()
    createTillStore(memory).setState({ sale: { step: 'paying', attempt } })
    expect(createTillStore(memory).getState().sale).toEqual({
      step: 'checking',
      attempt,
    })
  })

  it('still prompts for the refund after a reload', () => {
    const memory = memoryStorage()
    createTillStore(memory).setState({ sale: { step: 'not-sold', attempt } })
    expect(createTillStore(memory).getState().sale).toEqual({ step: 'not-sold', attempt })
  })

  it.each(['{"picks":[{"count":-1}]}', 'not json', '{}'])(
    'starts empty when the stored value is %j',
    text => {
      const memory = memoryStorage()
      memory.setItem('ticketcd.till', text)
      expect(createTillStore(memory).getState()).toEqual(emptyTill)
    },
  )
})

describe('saleIds', () => {
  it('generates a sale’s ids only once', () => {
    const till = createTillStore(memoryStorage())
    const ids = saleIds(till)
    expect(saleIds(till)).toEqual(ids)
    expect(till.getState()).toMatchObject(ids)
  })
})

describe('stillAsked', () => {
  const place = { eventId: 'suites', areaId: 'stalls', slot: 9 }
  it('waits for the response, and then for the basket to reflect it', () => {
    const hold = { ...place, doing: 'hold' as const }
    expect(stillAsked([{ ...hold, answered: false }], [heldSeat(9)])).toHaveLength(1)
    expect(stillAsked([{ ...hold, answered: true }], [])).toHaveLength(1)
    expect(stillAsked([{ ...hold, answered: true }], [heldSeat(9)])).toEqual([])
    const drop = { ...place, doing: 'drop' as const }
    expect(stillAsked([{ ...drop, answered: true }], [heldSeat(9)])).toHaveLength(1)
    expect(stillAsked([{ ...drop, answered: true }], [])).toEqual([])
  })
})
