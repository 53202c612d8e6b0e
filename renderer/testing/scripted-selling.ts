import type { TerminalClient } from '#shared/contract/index'
import type { TicketLine } from '#shared/orders/order'
import type { Basket, SaleReceipt } from '#shared/selling/contract'
import { createOutcomes } from '../sale/outcomes'

type SellingClient = TerminalClient['selling']
type ScriptedStep =
  | ('hold' | 'retype' | 'drop' | 'release')
  | ('commit' | 'sellAtOnce' | 'sellGoods' | 'settle' | 'beginPayment' | 'reserve' | 'invoice')
type ScriptedAnswer<S extends ScriptedStep> = Awaited<ReturnType<SellingClient[S]>>

/** A pending call to the terminal. The test decides when and how it is answered. */
export interface ScriptedCall<S extends ScriptedStep = ScriptedStep> {
  step: S
  input: unknown
  answer(value: ScriptedAnswer<S>): Promise<void>
  refuse(failure: Error): Promise<void>
}

/**
 * A fake terminal whose calls are answered by the test. Use it to check the order of the page's calls, and what the page
 * does while a call is pending. The code behind the contract is tested on real etcd.
 */
export function scriptedSelling() {
  const calls: ScriptedCall[] = []
  const untaken: ScriptedCall[] = []
  let wake = () => {}

  const take =
    (step: ScriptedStep) =>
    (input: unknown): Promise<never> =>
      new Promise((resolve, reject) => {
        const call: ScriptedCall = {
          step,
          input,
          answer: value => then(() => resolve(value as never)),
          refuse: failure => then(() => reject(failure)),
        }
        calls.push(call)
        untaken.push(call)
        wake()
      })

  /** Takes the next unhandled call, which must be a call to `step`. */
  const next = async <S extends ScriptedStep>(step: S): Promise<ScriptedCall<S>> => {
    if (untaken.length === 0) await new Promise<void>(resolve => (wake = resolve))
    const call = untaken.shift()
    if (call?.step !== step) throw new Error(`The page called ${call?.step}, not ${step}`)
    return call as ScriptedCall<S>
  }

  const selling = {
    hold: take('hold'),
    retype: take('retype'),
    drop: take('drop'),
    release: take('release'),
    commit: take('commit'),
    sellAtOnce: take('sellAtOnce'),
    sellGoods: take('sellGoods'),
    settle: take('settle'),
    beginPayment: take('beginPayment'),
    reserve: take('reserve'),
    invoice: take('invoice'),
  }
  return { selling, calls, next }
}

/** Lets the page handle a response before the test makes its assertions. */
async function then(act: () => void) {
  act()
  await settled()
}

/** Resolves when everything that is not waiting for an answer has run. */
export function settled(): Promise<void> {
  return new Promise(resolve => setTimeout(resolve, 0))
}

/** A basket with these lines, as the terminal reports it. */
export function basketWith(basketId: string, lines: TicketLine[]): Basket {
  return {
    basketId,
    orderId: 'order',
    currency: 'EUR',
    lines,
    deadlineInMs: 600_000,
    fees: [],
    taxes: [],
    totalMinor: lines.reduce((sum, line) => sum + line.priceMinor, 0),
  }
}

/** The receipt that the terminal returns for a sale. */
export function receiptOf(orderId: string, totalMinor: number, tenderedMinor: number): SaleReceipt {
  const at = '2026-11-20T18:30:00Z'
  return {
    changeMinor: tenderedMinor - totalMinor,
    order: {
      orderId,
      number: 'T03-000123',
      status: 'sold',
      currency: 'EUR',
      totalMinor,
      terminalId: 'T03',
      seller: 'mira',
      sellerName: 'Mira Okafor',
      startedAt: at,
      lines: [],
      discounts: [],
      fees: [],
      taxes: [],
      refunds: [],
      operations: [],
      payments: [
        {
          paymentId: `${orderId}.1`,
          method: 'cash',
          status: 'captured',
          at,
          amountMinor: totalMinor,
          tenderedMinor,
        },
      ],
    },
  }
}

/** Adds `outcomes` to the options for one part of a till. It is built from `options.orders` and the given `wait`. */
export function withOutcomes<Options extends object>(
  options: Omit<Options, 'outcomes'>,
  wait = async (_ms: number) => {},
) {
  const { orders } = options as object as Pick<TerminalClient, 'orders'>
  return { ...options, outcomes: createOutcomes({ orders, now: () => 0, wait }) } as Options
}
