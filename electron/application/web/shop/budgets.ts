import type { ServerResponse } from 'node:http'
import { Refusal } from '#shared/contract/refusals'
import type { Clock } from '../../../platform/clock'
import { type Caller, createTries } from '../../../services/shop'

const periodMs = 10_000
/** Anyone can invent visits, so addresses are limited too, but loosely, because a whole mobile network may share one. */
const inPeriodAtMost = { ofVisit: 200, ofAddress: 5_000 }
/** Both leave room within the server's 4,000 connections, so that those who are paying always get through. */
const openAtMost = { ofAddress: 1_500, waiting: 2_500 }

export const tryAgainSoon = () => new Refusal('TOO_MANY_TRIES', { retryAfterMs: 2_000 })

/** Limits how many requests visitors make, and how many they keep open. */
export function createBudgets(clock: Pick<Clock, 'monotonic'>) {
  const ofVisit = createTries(clock, inPeriodAtMost.ofVisit, periodMs)
  const ofAddress = createTries(clock, inPeriodAtMost.ofAddress, periodMs)
  const open = new Map<string, number>()

  function keepOpen(name: string, atMost: number, response: ServerResponse): boolean {
    const count = open.get(name) ?? 0
    if (count >= atMost) return false
    open.set(name, count + 1)
    response.once('close', () => {
      const left = (open.get(name) ?? 1) - 1
      if (left > 0) open.set(name, left)
      else open.delete(name)
    })
    return true
  }

  return {
    /**
     * Counts a request that makes work for the till. A visit that is over its budget spends none of its neighbours'.
     * @throws Refusal `TOO_MANY_TRIES`
     */
    spend({ address, visitKey }: Caller): void {
      if (visitKey) ofVisit.take(visitKey)
      ofAddress.take(address)
    },
    /** If the answer is yes, the response counts as open until it closes. */
    mayOpen: ({ address }: Caller, response: ServerResponse) =>
      keepOpen(address, openAtMost.ofAddress, response),
    mayWait: (response: ServerResponse) => keepOpen('waiting', openAtMost.waiting, response),
  }
}
