import { detailOf, isAction } from '#shared/contract/actions'
import { type AuditedAction, keyspace } from '../../../data/keyspace'
import { violationsOf } from '../rule'
import { linkRules } from '../rules'
import { recordHash } from '../rules/record-hash'
import { givenBy, numberOf, skipping } from '../rules/trail'
import { noteCustomer } from './customer-notes'
import { markText } from './drawer-facts'
import { noteCash } from './drawer-notes'
import { byHandText, type Facts, nothingGiven, purchaseText, type SaleRecord } from './facts'
import { type NamedNote, noteOf } from './notes'
import { notePaper } from './signature-notes'

/** The separator between the terminal's id and the digits, for each kind of number. */
const numberKinds = [
  ['order', '-'],
  ['receipt', '-R'],
  ['invoice', '-I'],
] as const

const numberText = (terminalId: string, letter: string, n: number) =>
  terminalId + letter + String(n).padStart(6, '0')

function noteSale({ sales }: Facts, orderKey: string, record: SaleRecord): void {
  const records = sales.get(orderKey) ?? []
  sales.set(orderKey, records)
  records.push(record)
}

/** Collects the parts of an audit record that other keys must agree with. */
function noteDeed(key: string, record: AuditedAction, facts: Facts): void {
  const { action, subject } = record
  // Do not filter by known actions, because a step written by a later release also belongs to its order.
  const { operationId } = record.detail
  if (typeof operationId === 'string' && subject.startsWith(keyspace.order.prefix()))
    facts.steps.set(key, { subject, action, operationId })
  const { approvedBy, reason } = detailOf(record, 'comp', 'price-changed') ?? {}
  if (approvedBy !== undefined && reason !== undefined)
    facts.pricedByHand.add(byHandText({ approvedBy, reason }))
  const removed = detailOf(record, 'price-removed')?.priceType
  if (removed) facts.pricesRemoved.set(subject, [...(facts.pricesRemoved.get(subject) ?? []), removed])
  const closed = detailOf(record, 'month-closed')
  if (closed) facts.monthRecords.push({ key, subject, hash: closed.hash })
  if (isAction(action, 'customer-created')) facts.customersMade.add(subject)
  if (isAction(action, 'pin-set')) facts.pinsSet.add(subject)
  if (isAction(action, 'pin-last-try')) facts.pinsLastTried.add(subject)
}

/** Collects facts from the records that are written with a sale and must agree with it. */
export const auditLogNotes: NamedNote[] = [
  noteOf(keyspace.ledger, ({ parts: [terminalId = ''], value }, { facts }) => {
    const { lastOrder, lastReceipt, lastInvoice = 0, lastAudit, auditHash } = value
    facts.allSequences.set(terminalId, { lastOrder, lastReceipt, lastInvoice, lastAudit, auditHash })
    if (value.shift) facts.drawers.trays.set(terminalId, markText(value.shift))
  }),

  // The keys arrive sorted by record number.
  noteOf(keyspace.audit, function* (record, { facts, shared }) {
    const { key, parts, value, createRevision } = record
    const terminalId = shared(parts[0] ?? '')
    const { evidence } = facts
    evidence.note(value, createRevision)
    const { running } = facts.drawers
    yield* violationsOf(linkRules, { evidence, running, record, before: facts.chains.get(terminalId) })
    const n = numberOf(record)
    const before = facts.chains.get(terminalId)?.given ?? nothingGiven
    const given = givenBy(value)
    facts.chains.set(terminalId, { key, createRevision, n, hash: value.hash, given })
    const { subject } = value
    const skipped = facts.skipped.get(terminalId) ?? []
    facts.skipped.set(terminalId, skipped)
    for (const [kind, letter] of numberKinds) {
      if (given[kind] <= before[kind]) continue
      if (value.action === skipping) skipped.push({ kind, from: before[kind] + 1, to: given[kind] })
      else facts.numberRecords.set(numberText(terminalId, letter, given[kind]), { key, subject })
    }
    noteDeed(key, value, facts)
    noteCash(key, value, facts.drawers)
    notePaper(value, facts.drawers)
    if (isAction(value.action, 'event-moved'))
      facts.movedAt.set(subject, Math.max(createRevision, facts.movedAt.get(subject) ?? 0))
    if (!isAction(value.action, 'sale')) return
    noteSale(facts, value.subject, { key, terminalId, total: detailOf(value, 'sale')?.totalMinor })
  }),

  noteOf(keyspace.recovered, ({ key, value: { deed } }, { facts }) => {
    if (deed) noteDeed(key, deed, facts)
  }),

  // A recovered sale or step has lost its audit records. The terminal's `lost` record replaces them.
  noteOf(keyspace.lost, ({ key, value: { settled, order, ...lost } }, { facts }) => {
    if (!settled) facts.undecided.add(key)
    const isAtStake = lost.action !== undefined || lost.tickets > 0 || lost.totalMinor > 0
    if (!settled && isAtStake) facts.restore.sales.push(lost.number)
    if (!settled?.broughtBack || !order) return
    const { status, number, invoice, payments, refunds, lines, totalMinor, exchanges = [] } = order
    const subject = keyspace.order.key(order.orderId)
    const receipts = [...payments, ...refunds].map(({ receipt }) => receipt)
    for (const text of [number, invoice?.number, ...receipts])
      if (text !== undefined) facts.numberRecords.set(text, { key, subject })
    for (const { repriced } of lines) if (repriced) facts.pricedByHand.add(byHandText(repriced))
    // If only later steps were lost, the sale still has its own record.
    if (status !== 'sold' || facts.sales.has(subject)) return
    const total = totalMinor - exchanges.reduce((sum, { differenceMinor }) => sum + differenceMinor, 0)
    noteSale(facts, subject, { key, terminalId: order.settledBy ?? order.terminalId, total })
  }),

  noteOf(keyspace.closedMonth, ({ key, value: { books } }, { facts }) => {
    facts.months.set(key, recordHash(JSON.stringify({ books })))
  }),

  noteOf(keyspace.purchase, ({ key, value }, { facts }) => {
    facts.purchases.set(key, purchaseText(value, value.at, value.tickets))
  }),

  noteOf(keyspace.email, ({ parts: [address = ''], value: { username } }, { facts }) => {
    facts.addresses.set(address, username)
  }),

  noteOf(keyspace.user, ({ key, value }, { facts }) => {
    const { email, pinHash, wrongPins = 0 } = value
    noteCustomer(key, value, facts)
    if (email !== undefined || pinHash !== undefined || wrongPins > 0)
      facts.users.set(key, { email, hasPin: pinHash !== undefined, wrongPins })
  }),

  noteOf(keyspace.keptInvoice, ({ key, parts: [, orderId = ''] }, { facts }) => {
    facts.keptInvoices.set(key, keyspace.order.key(orderId))
  }),

  noteOf(keyspace.voucher, ({ parts: [code = ''], value: { uses, maxUses } }, { facts }) => {
    facts.vouchers.set(code, { uses, maxUses })
  }),

  noteOf(
    keyspace.gift,
    ({ parts: [code = ''], value: { balanceMinor, issuedMinor, orderId, replacedBy } }, { facts }) => {
      facts.gifts.set(code, {
        balanceMinor,
        issuedMinor,
        soldIn: orderId && keyspace.order.key(orderId),
        replacedBy,
      })
    },
  ),
]
