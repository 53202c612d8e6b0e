import { dayText } from '#shared/base/business-day'
import { Refusal } from '#shared/contract/refusals'
import type { Service } from '#shared/contract/service'
import { coded } from '#shared/languages/coded'
import { lastDayOf, monthOf } from '#shared/reports/months'
import { put } from '../../cluster/etcd/txn'
import { type ClosedMonth, keyspace, prefixEnd } from '../../data/keyspace'
import { chainHash } from '../../data/keyspace/audit-chain'
import type { Warehouse } from '../../data/warehouse'
import { giftsOwed } from '../../data/warehouse/reports/book-queries'
import { venueDays } from '../../data/warehouse/venue-days'
import { instantOf } from '../../platform/clock'
import type { Actor } from '../../terminal/audit-log'
import { editTries } from '../../terminal/edit-record'
import { recordedDoubt, surelyPassedMs } from '../../terminal/trusted-date'
import type { Uses } from '../../terminal/uses'
import { copyIsCurrent, copyReached } from './copy-reached'

type MonthCloseDependencies = Uses<'connection' | 'replica' | 'auditLog' | 'clock'> & { warehouse: Warehouse }

const kind = keyspace.closedMonth
const allMonths = { key: kind.prefix(), rangeEnd: prefixEnd(kind.prefix()) }
const frozen = ['bookings', 'journal'] as const

/** Money can also move in currencies that have no sales. */
const bookedCurrencies = ['orders', 'movements', 'counts', 'payouts', giftsOwed, 'closed_lines']
  .map(table => `SELECT currency FROM ${table}`)
  .join(' UNION ')

/** Closes months by storing their journal entries. Sales continue meanwhile, and anything missed becomes a correction. */
export const createMonths = (options: MonthCloseDependencies): Service<'reports', 'closeMonth'> => ({
  async closeMonth(by, { month }) {
    const { connection, clock } = options
    const { momentOf } = await venueDays(connection)
    const today = dayText(momentOf(clock.now()).day)
    if (month >= monthOf(today)) throw new Refusal('MONTH_NOT_OVER', {})
    // A closed month cannot be reopened.
    const isInDoubt = recordedDoubt(options.replica, clock.now()) !== undefined
    if (isInDoubt && month >= monthOf(dayText(momentOf(surelyPassedMs(options)).day)))
      throw new Refusal('MONTH_NOT_OVER', {})
    for (let tries = 0; tries < editTries; tries++) if (await closeUntil(options, by, month)) return
    throw new Refusal('EDITED_MEANWHILE', { what: coded.thing.accounts() })
  },
})

/**
 * Closes each open month that has entries, oldest first, and then closes `last`.
 * @returns false if another till closed one of the months concurrently
 */
async function closeUntil(options: MonthCloseDependencies, by: Actor, last: string): Promise<boolean> {
  const { books, closedUntil, revision } = await readBooks(options, last)
  const months = new Set([...books.flatMap(({ rows }) => rows.map(([day]) => monthOf(String(day)))), last])
  let known = revision
  for (const month of [...months].filter(month => month > closedUntil).sort()) {
    const own = books.map(book => ({
      ...book,
      rows: book.rows.filter(([day]) => monthOf(String(day)) === month),
    }))
    const lines = own.flatMap(({ report, rows }) => (report === 'journal' ? rows : [])).length
    const written = await options.auditLog.administer({
      compare: [{ ...allMonths, target: 'mod', is: '<', revision: known + 1 }],
      success: [
        put(
          kind.key(month),
          kind.encode({ month, at: instantOf(options.clock), by: by.username, books: own }),
        ),
      ],
      entry: {
        actor: by.username,
        subject: kind.key(month),
        action: 'month-closed',
        detail: { month, lines, hash: chainHash({ books: own }) },
      },
    })
    if (!written.succeeded) return false
    known = written.revision
  }
  await copyReached(options.warehouse, known)
  return true
}

async function readBooks(options: MonthCloseDependencies, last: string) {
  const { warehouse } = options
  await copyIsCurrent(options)
  const filter = { from: '1970-01-01', until: lastDayOf(last) }
  const { rows: currencies } = await warehouse.query(bookedCurrencies)
  const [closed, ...pages] = await warehouse.read([
    { names: ['closed-months'], filter },
    ...currencies.map(([currency]) => ({
      names: [...frozen],
      filter: { ...filter, currency: String(currency) },
    })),
  ])
  if (!closed) throw new Refusal('REPORTS_NOT_READY', {})
  const books: ClosedMonth['books'] = pages.flatMap(({ currency, reports }) =>
    frozen.map((report, n) => ({ report, currency, rows: reports[n]?.rows ?? [] })),
  )
  return {
    books,
    revision: closed.revision,
    closedUntil: monthOf(String(closed.reports[0]?.rows[0]?.[0] ?? '')),
  }
}
