import { coded } from '#shared/languages/coded'
import { isElsewhere, tillElsewhere } from '#shared/orders/elsewhere'
import type { Order } from '#shared/orders/order'
import { keyspace } from '../../../data/keyspace'
import type { Facts, Skipped } from '../reading/facts'
import type { DecodedRecord } from '../reading/read'
import type { AuditRule, RuleFinding } from '../rule'

/** `T03-000123`: the till and its order number. */
const orderNumberForm = /^(.+)-((?!0+$)\d{6,})$/
/** `T03-R000123`: the till and its receipt number. */
const receiptForm = /^(.+)-R((?!0+$)\d{6,})$/

/** `T03-I000012`: the till and its invoice number. */
const invoiceForm = /^(.+)-I((?!0+$)\d{6,})$/

const orderNumber: AuditRule<DecodedRecord<Order>> = {
  name: 'order-number',
  *findings({ key, value: { number, terminalId } }) {
    if (orderNumberForm.exec(number)?.[1] !== terminalId)
      yield { keys: [key], detail: coded.finding.orderNumberWrong(number, terminalId) }
  },
}

const invoiceNumber: AuditRule<DecodedRecord<Order>> = {
  name: 'invoice-number',
  *findings({ key, value: { invoice, terminalId } }) {
    if (invoice && invoiceForm.exec(invoice.number)?.[1] !== terminalId)
      yield { keys: [key], detail: coded.finding.invoiceNumberWrong(invoice.number, terminalId) }
  },
}

const reservationEnd: AuditRule<DecodedRecord<Order>> = {
  name: 'reservation-end',
  *findings({ key, value: { status, reservedUntil, invoice } }) {
    if (invoice && reservedUntil)
      yield { keys: [key], detail: coded.finding.invoiceEnds(reservedUntil, invoice.number) }
    if (status === 'reserved' && !invoice && !reservedUntil)
      yield { keys: [key], detail: coded.finding.noEnd() }
  },
}

const receiptGiven: AuditRule<DecodedRecord<Order>> = {
  name: 'receipt-given',
  *findings({ key, value: { payments, refunds } }) {
    const taken = payments.filter(payment => payment.status === 'captured' && !isElsewhere(payment))
    const returned = refunds.filter(({ status }) => status !== 'due')
    for (const { receipt = '', amountMinor } of [...taken, ...returned])
      if (!receiptForm.test(receipt))
        yield { keys: [key], detail: coded.finding.receiptWrong(amountMinor, receipt) }
    for (const { status, receipt, amountMinor } of refunds)
      if (status === 'due' && receipt !== undefined)
        yield { keys: [key], detail: coded.finding.dueHasReceipt(amountMinor, receipt) }
  },
}

/** The rules checked for each order as it is read. */
export const numberFormRules = [orderNumber, invoiceNumber, reservationEnd, receiptGiven]

const orderNumbers: AuditRule<Facts> = {
  name: 'order-numbers',
  *findings(facts) {
    const given = new Numbers()
    for (const { key, number, terminalId } of facts.orders.values())
      if (terminalId !== tillElsewhere) given.add(orderNumberForm, number, key)
    yield* given.findings(facts, 'order', sequences => sequences.lastOrder)
  },
}

const receiptNumbers: AuditRule<Facts> = {
  name: 'receipt-numbers',
  *findings(facts) {
    const given = new Numbers()
    for (const { key, receipts } of facts.orders.values())
      for (const receipt of receipts) given.add(receiptForm, receipt, key)
    yield* given.findings(facts, 'receipt', sequences => sequences.lastReceipt)
  },
}

const invoiceNumbers: AuditRule<Facts> = {
  name: 'invoice-numbers',
  *findings(facts) {
    const given = new Numbers()
    for (const { key, invoice } of facts.orders.values())
      if (invoice !== undefined) given.add(invoiceForm, invoice, key)
    yield* given.findings(facts, 'invoice', sequences => sequences.lastInvoice)
  },
}

export const numberRules = [orderNumbers, receiptNumbers, invoiceNumbers]

type AuditedSequences = Facts['allSequences'] extends Map<string, infer Value> ? Value : never

/** An issued number and its order's key. An entry without a key represents the skipped range `from`…`n`. */
interface IssuedNumberRange {
  from: number
  n: number
  key?: string
}

/** The numbers issued by terminals. */
class Numbers {
  readonly #byTerminal = new Map<string, IssuedNumberRange[]>()

  /** Ignores a `text` that does not match `form`: another rule reports it. */
  add(form: RegExp, text: string, key: string): void {
    const [, terminalId, digits] = form.exec(text) ?? []
    if (terminalId === undefined) return
    const given = this.#byTerminal.get(terminalId) ?? []
    this.#byTerminal.set(terminalId, given)
    given.push({ from: Number(digits), n: Number(digits), key })
  }

  *findings(
    { allSequences, skipped }: Facts,
    what: Skipped['kind'],
    lastOf: (sequences: AuditedSequences) => number,
  ): Generator<RuleFinding> {
    for (const terminalId of new Set([...allSequences.keys(), ...this.#byTerminal.keys()])) {
      const sequences = allSequences.get(terminalId)
      const given = this.#byTerminal.get(terminalId) ?? []
      for (const { kind, from, to } of skipped.get(terminalId) ?? [])
        if (kind === what) given.push({ from, n: to })
      given.sort((a, b) => a.from - b.from)
      yield* gapsIn(given, sequences ? lastOf(sequences) : 0, keyspace.ledger.key(terminalId), what)
    }
  }
}

/** Finds where `given`, in ascending order, deviates from the sequence 1, 2, 3… `last`. The key `lastKey` stores `last`. */
export function* gapsIn(
  given: readonly IssuedNumberRange[],
  last: number,
  lastKey: string,
  what: Skipped['kind'] | 'shift' | 'movement' | 'Z' | 'signature',
): Generator<RuleFinding> {
  const none = (from: number, to: number): RuleFinding => ({
    keys: [lastKey],
    detail: coded.finding.numberMissing(
      coded.term[what](),
      from === to ? String(from) : coded.finding.range(from, to),
      last,
    ),
  })
  let reached = 0
  let before: IssuedNumberRange | undefined
  for (const next of given) {
    if (next.from > reached + 1 && reached < last) yield none(reached + 1, Math.min(next.from - 1, last))
    reached = Math.max(reached, next.n)
    if (next.key === undefined) continue
    if (before?.key !== undefined && next.n === before.n)
      yield { keys: [before.key, next.key], detail: coded.finding.numberTwice(coded.term[what](), next.n) }
    before = next
  }
  if (reached < last) yield none(reached + 1, last)
  const beyond = given.find(({ n }) => n > last)
  if (beyond)
    yield {
      keys: [lastKey, ...(beyond.key === undefined ? [] : [beyond.key])],
      detail: coded.finding.numbersBeyond(coded.term[what](), reached, last),
    }
}
