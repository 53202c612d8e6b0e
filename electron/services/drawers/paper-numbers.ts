import { tillName } from '#shared/backups/awaited'
import { Refusal } from '#shared/contract/refusals'
import type { Service } from '#shared/contract/service'
import {
  type DocumentSeries,
  printedNumber,
  tillSeries,
  venueSeries,
  wrongNumbers,
} from '#shared/drawers/paper-numbers'
import { coded } from '#shared/languages/coded'
import { unchanged } from '../../cluster/etcd/txn'
import { keyspace, noSeries, seriesKey } from '../../data/keyspace'
import { absentTills, ownPaperDue, papersDue } from '../../terminal/absent-tills'
import type { AuditLogEntry } from '../../terminal/audit-log'
import { editTries } from '../../terminal/edit-record'
import type { Uses } from '../../terminal/uses'
import type { DrawerOperator, DrawerOptions } from './options'
import { daysInDoubt, skipping } from './skipping'

/** Opening a shift prints nothing, so an absent till may have used shift numbers that nobody knows about. */
const spareShiftNumbers = 10

/** The names of the tills whose last numbers must be entered from printed documents. */
export function asksPaperOf(options: Uses<'replica' | 'terminalId'>) {
  const tills = absentTills(options).filter(({ isDue }) => isDue)
  return tills.length > 0 ? tills.map(tillName) : undefined
}

/** Like `asksPaperOf`, for a till that joined after the restore. Numbers entered at another till do not cover this till's own. */
export function asksOwnPaperOf(options: Uses<'replica' | 'terminalId'>) {
  const { state, epoch } = options.replica
  const tills = state.terminals.get(options.terminalId)?.ownPaperDueIn === epoch ? absentTills(options) : []
  return tills.length > 0 ? tills.map(tillName) : undefined
}

/**
 * After a restore, a user enters an absent till's last numbers from printed documents. This till's own numbers may be
 * needed too, because two new computers get the same id if they restore the same backup one after the other.
 */
export function createPaperNumbers(
  options: DrawerOptions,
): Service<'drawers', 'lastNumbers' | 'goOnAfter', DrawerOperator> {
  const { connection, auditLog, given } = options

  async function readInTurn() {
    const kv = await connection.get(seriesKey)
    const series = kv ? keyspace.series.edit(kv) : noSeries
    const { lastZ, lastShift, lastMovement, lastSettlement = 0 } = series
    const { sequences, modRevision } = await auditLog.latest()
    const { lastOrder, lastReceipt, lastInvoice = 0 } = sequences
    return {
      series,
      known: { lastZ, lastShift, lastMovement, lastSettlement, lastOrder, lastReceipt, lastInvoice },
      asRead: [unchanged(seriesKey, kv?.modRevision ?? 0), unchanged(auditLog.key, modRevision)],
    }
  }

  return {
    lastNumbers: async () => (await auditLog.inTurn(readInTurn)).known,

    goOnAfter: ({ username: actor }, { operationId, numbers }) =>
      auditLog.inTurn(async () => {
        for (let tries = 0; tries < editTries; tries++) {
          const { series, known, asRead } = await readInTurn()
          const gap = { lastShift: series.lastShift, days: await daysInDoubt(options) }
          const paper = { ...known, ...numbers }
          const isHigher = (name: DocumentSeries) => paper[name] > known[name]
          const upTo = tillSeries
            .filter(isHigher)
            .map(name => printedNumber(options.terminalId, name, paper[name]))
          const onPaper = upTo.length > 0 ? { upTo, days: gap.days } : undefined
          const absent = await papersDue(options, gap)
          const due = [...absent, ...(await ownPaperDue(options, onPaper))]
          if (await auditLog.wasAdministered(operationId)) return
          const [skipsOwn, skipsVenue] = [tillSeries.some(isHigher), venueSeries.some(isHigher)]
          // Someone else has already entered the numbers. Refuse only if this request's numbers are higher.
          if (due.length === 0 && !skipsOwn && !skipsVenue) return
          if (due.length === 0) break
          const [wrong] = wrongNumbers(known, paper)
          if (wrong) throw new Refusal('PAPER_NUMBER_WRONG', wrong)

          const { lastOrder, lastReceipt, lastInvoice } = paper
          const own = { lastOrder, lastReceipt, lastInvoice }
          const spare = absent.length > 0 ? spareShiftNumbers : 0
          const last = { ...paper, lastShift: paper.lastShift + spare }
          const skipped = skipsVenue || spare > 0 ? [await skipping(options, actor, series, last)] : []
          const entries: [AuditLogEntry, ...AuditLogEntry[]] = [
            { actor, action: 'paper-numbers-entered', subject: seriesKey, detail: { numbers: paper } },
            ...skipped.map(({ entry }) => entry),
          ]
          // The sequences advance with the step's first audit record, so that record must explain the gap.
          if (skipsOwn)
            entries.unshift({ actor, action: 'numbers-skipped', subject: auditLog.key, detail: own })
          const [entry, ...moreEntries] = entries
          const { succeeded } = await auditLog.administerInTurn({
            operationId,
            compare: [...asRead, ...due.map(({ compare }) => compare)],
            success: [...due, ...skipped].map(({ write }) => write),
            ...(skipsOwn && { sequences: own }),
            entry,
            moreEntries,
          })
          if (succeeded) return given.note(paper)
        }
        throw new Refusal('EDITED_MEANWHILE', { what: coded.thing.drawers() })
      }),
  }
}
