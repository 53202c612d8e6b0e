import { setTimeout as pause } from 'node:timers/promises'
import { Refusal } from '#shared/contract/refusals'
import type { SecondCashierState, StoppedBecause } from '#shared/demo/contract'
import { ClusterFailure } from '../../cluster/etcd/model'
import { untilAnswered } from '../../cluster/etcd/until-answered'
import { nextCustomer } from './customer'
import type { DemoDesk } from './desk'
import { clearUp, newSale, serve } from './serve'
import { beInShift } from './shift'

export interface DemoPace {
  /** How long a customer's places are held, so that other tills see them change twice. */
  decidingMs: number
  betweenMs: number
  /** The simulated cashier stops after this many customers, in case she was left switched on by mistake. */
  customers: number
}

export const usualPace: DemoPace = { decidingMs: 1_500, betweenMs: 1_000, customers: 200 }

/** This many consecutive failed sales cannot be a coincidence. */
const failuresInARow = 20

interface Spell {
  pace: DemoPace
  /** Aborts when the simulated cashier is switched off. */
  off: AbortSignal
  /** Aborts when the application exits. Anything left over is cleaned up at her next start. */
  closing: AbortSignal
  inView(): string[]
  onSold(sale: NonNullable<SecondCashierState['last']>): void
}

/**
 * Serves one customer after another, waiting while the cluster is unreachable.
 * @returns why the cashier stopped; undefined if she was switched off
 */
export async function work(desk: DemoDesk, spell: Spell): Promise<StoppedBecause | undefined> {
  const { pace, off, closing } = spell
  const { replica, clock, terminalId, log } = desk
  const wait = (ms: number) => pause(ms, undefined, { signal: off })
  let failures = 0
  for (let served = 0; !off.aborted; served++) {
    if (served === pace.customers) return 'enough'
    if (failures === failuresInARow) return 'failed'
    const customer = nextCustomer(replica.state, {
      inView: spell.inView(),
      nowMs: clock.now(),
      random: Math.random,
    })
    if (!customer) return 'few-left'
    const sale = newSale()
    let isMade = true
    try {
      await beInShift(desk)
      await serve(desk, sale, customer, () => wait(pace.decidingMs))
    } catch (err) {
      if (!off.aborted && !(err instanceof Refusal || err instanceof ClusterFailure)) throw err
      log.debug({ 'event.action': 'second-cashier-sold-nothing', err }, 'a customer was not served')
      closing.throwIfAborted()
      isMade = await untilAnswered(() => clearUp(desk, sale), { signal: closing })
    }
    failures = isMade ? 0 : failures + 1
    if (isMade)
      spell.onSold({
        terminalId,
        eventName: customer.eventName,
        eventStart: customer.eventStart,
        tickets: customer.count,
      })
    await wait(pace.betweenMs).catch(() => {})
  }
  return undefined
}
