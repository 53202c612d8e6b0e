import { type Detail, detailOf, isAction } from '#shared/contract/actions'
import type { LastDrawerNumbers } from '#shared/drawers/last-numbers'
import type { Posting } from '#shared/drawers/posting'
import type { Shift } from '#shared/drawers/shift'
import { type AuditRecord, keyspace } from '../../../data/keyspace'
import { violationsOf } from '../rule'
import { closingRules } from '../rules'
import { recordHash } from '../rules/record-hash'
import type { DrawerFacts } from './drawer-facts'
import { type NamedNote, noteOf } from './notes'
import { addTo, amountsIn, amountsReported, moneyPosted, sumOf, tallyOf, turnoverOf } from './sums'

/** Collects the drawer and money facts from an audit record. */
export function noteCash(key: string, record: AuditRecord, facts: DrawerFacts): void {
  const { action, subject, posting, version, terminalId } = record
  const { from, to } = detailOf(record, 'drawer-numbers-skipped') ?? {}
  if (from && to) facts.skipped.push(...skippedBetween(from, to))
  const settled = detailOf(record, 'settlement-closed')
  if (settled?.hash) facts.settlementRecords.set(settled.hash, key)
  const moved = detailOf(record, 'cash-moved') ?? settled?.moved
  if (moved) facts.movementRecords.push({ key, number: moved.number, text: movementText(moved) })
  const closed = detailOf(record, 'shift-closed')
  if (closed?.hash) facts.closedHashes.add(closed.hash)
  if (subject.startsWith(keyspace.order.prefix())) {
    // Releases that did not record their version wrote no postings either. A recovered sale has lost its postings.
    if (!version || isAction(action, 'brought-back')) facts.orderSums.set(subject, null)
    else addTo(facts.orderSums, subject, 1, posting ? moneyPosted(posting) : [])
  }
  if (!posting) return
  facts.running.set(`${terminalId} ${posting.currency}`, posting.runningMinor)
  if (posting.cancelledMinor)
    facts.running.set(`${terminalId} ${posting.currency} cancelled`, posting.cancelledMinor)
  if (posting.shift) noteInShift(posting.shift.number, posting, record, facts)
}

function skippedBetween(from: LastDrawerNumbers, to: LastDrawerNumbers): DrawerFacts['skipped'] {
  const byName = ({ lastSupplements, ...others }: LastDrawerNumbers): Record<string, number | undefined> => ({
    ...others,
    ...lastSupplements,
  })
  const before = byName(from)
  return Object.entries(byName(to))
    .map(([of, last = 0]) => ({ of, from: (before[of] ?? 0) + 1, to: last }))
    .filter(range => range.from <= range.to)
}

function noteInShift(shift: number, posting: Posting, record: AuditRecord, facts: DrawerFacts): void {
  const { currency, money } = posting
  const tills = facts.postedIn.get(shift) ?? new Map<string, number[]>()
  const records = tills.get(record.terminalId) ?? []
  records.push(record.n)
  facts.postedIn.set(shift, tills.set(record.terminalId, records))
  addTo(facts.shiftSums, shift, 1, [
    ...amountsIn(posting),
    ...tallyOf(`${currency} sold by ${(posting.origin ?? record).actor}`, {
      count: 1,
      amountMinor: turnoverOf(posting),
    }),
    [`${currency} expected`, sumOf(money.filter(({ method }) => method === 'cash'))],
  ])
}

const movementText = ({
  kind,
  amountMinor,
  currency,
  from,
  to,
  day,
  witness,
}: Partial<Detail<'cash-moved'>>) => JSON.stringify([kind, amountMinor, currency, from, to, day, witness])

function noteShift(key: string, { number, drawer, day, state, stints }: Shift, facts: DrawerFacts): void {
  facts.shifts.push({ key, number, drawer, day, isOpen: state === 'open', stints })
}

/** Collects facts from drawers, movements, Z reports and settlements. */
export const drawerNotes: NamedNote[] = [
  noteOf(keyspace.series, ({ value }, { facts }) => {
    facts.drawers.last = value
  }),

  noteOf(keyspace.drawer, ({ key, value: { shift } }, { facts }) => {
    if (shift) noteShift(key, shift, facts.drawers)
  }),

  noteOf(keyspace.closing, function* (read, { facts: { drawers } }) {
    const { key, value } = read
    const { z, shift, report, hash, previousHash } = value
    yield* violationsOf(closingRules, read)
    noteShift(key, shift, drawers)
    drawers.zReports.push({ key, z, shift: shift.number, hash, previousHash })
    for (const section of report.sections)
      addTo(drawers.shiftSums, shift.number, -1, amountsReported(section, shift.float[section.currency] ?? 0))
  }),

  noteOf(keyspace.settlement, ({ key, text, value }, { facts: { drawers } }) => {
    drawers.settlements.push({ key, value, isSealed: recordHash(text, ['since']) === value.hash })
  }),

  noteOf(keyspace.movement, ({ key, value }, { facts: { drawers } }) => {
    const { number, kind, currency, from, to } = value
    // Automatic movements have no audit record of their own. The opening and closing records cover them.
    const isRecorded = !['float', 'takings', 'other'].includes(kind)
    const text = isRecorded ? movementText({ ...value, from: from?.number, to: to?.number }) : undefined
    const toPromoter = kind === 'promoter' ? `${from ? '' : '-'}${value.amountMinor} ${currency}` : undefined
    drawers.movements.push({ key, number, text, toPromoter })
    for (const [shift, amountMinor] of [
      [from, -value.amountMinor],
      [to, value.amountMinor],
    ] as const)
      if (shift)
        addTo(drawers.shiftSums, shift.number, 1, [
          ...tallyOf(`${currency} ${kind}`, { count: 1, amountMinor }),
          [`${currency} expected`, amountMinor],
        ])
  }),
]
