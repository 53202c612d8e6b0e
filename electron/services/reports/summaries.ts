import { businessDays, dayText } from '#shared/base/business-day'
import type { Welcome } from '#shared/base/system-contract'
import { languageFor } from '#shared/base/venue-languages'
import type { SummariesState, SummaryProblem } from '#shared/reports/summaries-contract'
import { type BackgroundJob, backgroundJob } from '../../cluster/background-job'
import type { Connection } from '../../cluster/etcd/model'
import { type ObservableState, toldState } from '../../data/replica'
import type { Warehouse } from '../../data/warehouse'
import type { PersistedValue } from '../../terminal/kept'
import { type DateEvidence, trustedNowMs } from '../../terminal/trusted-date'
import type { Uses } from '../../terminal/uses'
import { copyIsCurrent } from './copy-reached'

/** The day (in days since 1970-01-01) and folder of the last summary written. */
export interface WrittenSummary {
  folder: string
  day: number
}

/** Writes a workbook for each completed business day to this till's summary folder, if one is set. */
export interface Summaries extends ObservableState<SummariesState>, BackgroundJob {
  /** Sets the folder for summaries; undefined turns them off. */
  writeTo(folder: string | undefined): void
}

/** The delay before a failed summary is retried. */
const againMs = 60_000
/** How long to wait after a day ends, because a till with a slow clock may still be recording sales for that day. */
const settledMs = 5 * 60_000

interface KeepSummariesOptions extends Uses<'terminalId' | 'clock' | 'log'> {
  replica: DateEvidence
  folder: string | undefined
  venue(): Pick<Welcome, 'timeZone' | 'businessDayStartsAt' | 'languages'>
  written: PersistedValue<WrittenSummary>
  connection: Pick<Connection, 'range'>
  warehouse: Pick<Warehouse, 'writeSummary' | 'state' | 'changed'>
}

export function keepSummaries(options: KeepSummariesOptions): Summaries {
  const { venue, written, warehouse, terminalId, clock, log } = options
  let { folder } = options
  const { set: setState, ...told } = toldState<SummariesState>(folder === undefined ? {} : { folder })
  let last: WrittenSummary | undefined
  let notBefore = 0

  /** @returns the problem, if the summary was not written */
  async function write(into: string, day: number, signal: AbortSignal): Promise<SummaryProblem | undefined> {
    const { timeZone, languages } = venue()
    const plan = {
      folder: into,
      day: dayText(day),
      timeZone,
      language: languageFor('books', languages),
      by: terminalId,
    }
    try {
      await copyIsCurrent(options, signal)
      const problem = await warehouse.writeSummary(plan)
      if (problem) return problem
    } catch (error) {
      if (!signal.aborted)
        log.warn(
          { 'event.action': 'summary-not-written', err: error },
          'could not write a daily summary: the reports cannot be read',
        )
      return 'unread'
    }
    last = { folder: into, day }
    await written.write(last)
    return undefined
  }

  async function work(signal: AbortSignal): Promise<void> {
    if (folder === undefined || clock.monotonic() < notBefore) return
    const into = folder
    const tell = (problem?: SummaryProblem) =>
      setState({
        folder: into,
        ...(last?.folder === into && { writtenUntil: dayText(last.day) }),
        ...(problem && { problem }),
      })
    last ??= await written.read()
    if (last?.folder === into && !told.state().writtenUntil) tell()
    // A summary written under a future date would count all days until then as done.
    const nowMs = trustedNowMs(options)
    if (nowMs === undefined) return
    const { timeZone, businessDayStartsAt } = venue()
    const today = businessDays(timeZone, businessDayStartsAt)(nowMs - settledMs).day
    for (const day of daysDue(last?.folder === into ? last.day : undefined, today)) {
      const problem = await write(into, day, signal)
      if (signal.aborted || folder !== into) return
      tell(problem)
      if (!problem) continue
      notBefore = clock.monotonic() + againMs
      return
    }
  }

  return {
    ...told,
    ...backgroundJob(options, { name: 'summaries', does: 'write the daily summaries', everyMs: 2_000, work }),
    writeTo(next) {
      folder = next
      notBefore = 0
      setState(folder === undefined ? {} : { folder })
    },
  }
}

/** At most this many missed days are backfilled. */
const mostMissed = 31

/**
 * The business days whose summaries are due, oldest first. All days are counted from 1970-01-01.
 * @param writtenUntil undefined if nothing has been written to this folder yet, in which case summaries start with
 * yesterday
 */
function daysDue(writtenUntil: number | undefined, today: number): number[] {
  const first = Math.max((writtenUntil ?? today - 2) + 1, today - mostMissed)
  return Array.from({ length: Math.max(0, today - first) }, (_, n) => first + n)
}
