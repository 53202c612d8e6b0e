import { describe, expect, it } from 'vitest'
import { Refusal } from '#shared/contract/refusals'
import { memoryStorage } from '../../testing/memory'
import { basketWith, withOutcomes } from '../../testing/scripted-selling'
import { heldSeat } from '../../testing/tickets'
import { Disconnected } from '../../transport/failures'
import type { Notice } from '../rules/notices'
import { createTillStore } from '../till-store'
import { createBasketActs } from './basket-acts'
import { afterFeed } from './basket-feed'

const lines = [heldSeat(9)]

/**
 * A till with a basket. `answers` gives the result of each move in turn: a failure, or undefined for success. As soon as
 * the first move is sent, the feed reports that the basket is gone.
 */
function putAsideWith(...answers: (Error | undefined)[]) {
  const till = createTillStore(memoryStorage())
  till.setState({ basketId: 'basket', orderId: 'order' })
  const notices: (Notice | undefined)[] = []
  const asked: unknown[] = []
  let isOpen = true
  const move = (input: unknown) => {
    asked.push(input)
    isOpen = false
    const before = { known: true, byId: new Map([['basket', { lines }]]) }
    const { till: seen, ended } = afterFeed(till.getState(), { known: true, byId: new Map() }, before)
    till.setState(seen)
    if (ended) notices.push({ tone: 'warn', what: 'ran out', next: '' })
    const failure = answers.shift()
    return failure ? Promise.reject(failure) : Promise.resolve(basketWith('aside', lines))
  }
  const basketActs = createBasketActs(
    withOutcomes({
      till,
      selling: { hold: move } as never,
      baskets: { extend: move, putAside: move, recall: move },
      basket: () => (isOpen ? basketWith('basket', lines) : undefined),
      whenHeld: () => ({ shown: () => Promise.resolve(), stop: () => {} }),
      notify: notice => notices.push(notice),
    }),
  )
  return { till, basketActs, notices, asked }
}

describe('parking a basket', () => {
  it.each([
    ['the terminal', new Refusal('OUTCOME_UNKNOWN', {})],
    ['the page', new Disconnected(true)],
  ])('is reported as parked, not as an expired hold, when %s lost the response', async (_, lost) => {
    const { till, basketActs, notices, asked } = putAsideWith(lost, new Disconnected(false))
    await basketActs.putAside('Ines')
    expect(asked).toHaveLength(3)
    expect(new Set(asked.map(input => JSON.stringify(input))).size).toBe(1)
    expect(till.getState().basketId).toBeUndefined()
    expect(notices.map(notice => notice?.what)).toEqual(['The basket has been parked for Ines.'])
  })

  it('reports a hold that had already expired', async () => {
    const gone = new Refusal('HOLD_EXPIRED', { why: 'ran-out', gone: [], stillFree: [] })
    const { till, basketActs, notices } = putAsideWith(new Disconnected(true), gone)
    await expect(basketActs.putAside('Ines')).rejects.toBe(gone)
    expect(till.getState().basketId).toBeUndefined()
    expect(notices).toHaveLength(1)
  })

  it('is not retried if nothing was sent', async () => {
    const { basketActs, asked } = putAsideWith(new Disconnected(false))
    await expect(basketActs.putAside('Ines')).rejects.toBeInstanceOf(Disconnected)
    expect(asked).toHaveLength(1)
  })
})
