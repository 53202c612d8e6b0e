import type { ChaosAttempt, HistoryStep } from '../history'
import { type ChaosKeyspace, type ChaosViolation, isKind } from './world'

/*
 * Tracks cash through the history. Cash that an order takes or refunds belongs to the tray that is in the till at that
 * revision. The amount that a Z report expects must equal its tray's total. Postings are ignored here, because the audit
 * checks them.
 */

type CashRecordValue = Record<string, unknown> | undefined

interface ChaosPayment {
  method: string
  status?: string
  amountMinor: number
  roundingMinor?: number
}
type ShiftRef = { number: number } | undefined

/** The cash that an order has brought in so far. */
function cashIn(order: CashRecordValue): number {
  const { payments = [], refunds = [] } = (order ?? {}) as Partial<
    Record<'payments' | 'refunds', ChaosPayment[]>
  >
  const sum = (all: ChaosPayment[]) =>
    all.reduce(
      (total, payment) =>
        total + (payment.method === 'cash' ? payment.amountMinor + (payment.roundingMinor ?? 0) : 0),
      0,
    )
  const taken = payments.filter(({ status }) => status === 'captured' || status === 'refund-due')
  return sum(taken) - sum(refunds.filter(({ status }) => status !== 'due'))
}

const paymentsOf = (order: CashRecordValue) => (order?.payments ?? []) as ChaosPayment[]

const violation = (rule: string, about: string): ChaosViolation => ({ rule, counts: 'other', about })

export class Cash {
  /** The cash added to each shift's tray on top of its float, keyed by shift number. */
  readonly #inTray = new Map<number, number>()
  /** The hash of each closed shift's Z report. */
  readonly #closed = new Map<number, string>()
  /** Maps an order's key to the tray that holds its cash while a card payment is pending. */
  readonly #waitsIn = new Map<string, ShiftRef>()

  /** `before` and `after` are the store before and after this revision. */
  violations(
    { revision, changes }: HistoryStep,
    before: ChaosKeyspace,
    after: ChaosKeyspace,
  ): ChaosViolation[] {
    const written = (kind: string) => changes.map(({ key }) => key).filter(key => isKind(kind, key))
    const record = after.get(written('audit')[0] ?? '')?.value
    return [
      ...written('order').flatMap(key => this.#sold(key, record, before, after)),
      ...written('movement').flatMap(key => this.#moved(key, before, after)),
      ...written('closing').flatMap(key => this.#closing(key, after.get(key)?.value)),
    ].map(violation => ({ ...violation, revision }))
  }

  /** Checks that every Z report returned to a till matches the stored one. */
  toldViolations(attempts: readonly ChaosAttempt[]): ChaosViolation[] {
    return attempts.flatMap(({ id, subject, outcome, stepId }) =>
      subject.does === 'close-shift' && outcome === 'ok' && stepId !== this.#closed.get(Number(subject.shift))
        ? violation(
            'other-z-report',
            `${id} was given a Z report of shift ${subject.shift} that is not the stored one`,
          )
        : [],
    )
  }

  #sold(key: string, record: CashRecordValue, before: ChaosKeyspace, after: ChaosKeyspace): ChaosViolation[] {
    const order = after.get(key)?.value
    const cashMinor = cashIn(order) - cashIn(before.get(key)?.value)
    const inTill = before.get(`ledger:${record?.terminalId}`)?.value.shift as ShiftRef
    const tray = this.#trayOf(key, inTill, before.get(key)?.value, order)
    if (cashMinor === 0) return []
    // A correction moves no cash. It joins its payment's shift, unless that shift is closed, in which case it has no
    // shift.
    if (record?.action === 'payment-corrected') {
      const { shift } = (order?.steps as { shift: ShiftRef }[] | undefined)?.at(-1) ?? {}
      return this.#add(shift, cashMinor, key)
    }
    if (!tray && after.get('config:drawers')?.value.isRequired)
      return [violation('cash-without-drawer', `${key} moved ${cashMinor} in cash at a till without a tray`)]
    return this.#add(tray, cashMinor, key)
  }

  /** Cash taken alongside a pending card stays in its tray, until the tray is closed or the customer pays again. */
  #trayOf(key: string, inTill: ShiftRef, before: CashRecordValue, after: CashRecordValue): ShiftRef {
    const first = this.#waitsIn.get(key)
    const paysAnew = paymentsOf(after).length !== paymentsOf(before).length
    const tray = first && !paysAnew && !this.#closed.has(first.number) ? first : inTill
    const waits = paymentsOf(after).some(({ method, status }) => method === 'cash' && status === 'pending')
    this.#waitsIn.set(key, waits ? tray : undefined)
    return tray
  }

  #moved(key: string, before: ChaosKeyspace, after: ChaosKeyspace): ChaosViolation[] {
    if (before.has(key)) return [violation('movement-rewritten', key)]
    const { from, to, amountMinor } = after.get(key)?.value ?? {}
    return [
      ...this.#add(from as ShiftRef, -Number(amountMinor), key),
      ...this.#add(to as ShiftRef, Number(amountMinor), key),
    ]
  }

  #add(shift: ShiftRef, cashMinor: number, key: string): ChaosViolation[] {
    if (!shift) return []
    const { number } = shift
    this.#inTray.set(number, (this.#inTray.get(number) ?? 0) + cashMinor)
    return this.#closed.has(number)
      ? [violation('cash-after-closing', `${key} is in closed shift ${number}`)]
      : []
  }

  #closing(key: string, value: CashRecordValue): ChaosViolation[] {
    if (!value) return [violation('z-report-gone', key)]
    const { shift, report, hash } = value as {
      shift: { number: number; float: Record<string, number> }
      report: { sections: { expectedMinor: number }[] }
      hash: string
    }
    const first = this.#closed.get(shift.number) ?? hash
    this.#closed.set(shift.number, hash)
    if (first !== hash) return [{ ...violation('closed-twice', key), counts: 'duplicated' }]
    // The chaos test's venue has one currency.
    const heldMinor = (shift.float.EUR ?? 0) + (this.#inTray.get(shift.number) ?? 0)
    const expectedMinor = report.sections[0]?.expectedMinor
    return expectedMinor === heldMinor
      ? []
      : [
          violation(
            'z-report-differs',
            `${key} expects ${expectedMinor}, and ${heldMinor} went into its drawer`,
          ),
        ]
  }
}
