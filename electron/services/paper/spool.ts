import { isRefusal, Refusal } from '#shared/contract/refusals'
import type { Order } from '#shared/orders/order'
import type { DrawerOutcome, PrinterView, PrintJobStatus } from '#shared/paper/contract'
import type { TillPrinters } from '#shared/paper/till-printers'
import { type Clock, instantOf } from '../../platform/clock'
import type { Log } from '../../platform/logging/log'
import { attachPrinters } from './attached'
import { nameOf } from './drawer-job'
import { isDone, type JobRecord, type PrintJournal, piecesOf, type StoredJob } from './journal'
import { latestOf } from './latest-order'
import type { Printable, PrintItem } from './printable'
import { PrinterFailure } from './printer'
import type { SystemPrinters } from './system/host'

/** This terminal's print queue, and the outcome of its jobs. */
export interface Spool {
  printer(): PrinterView
  /** The unfinished jobs and the most recent finished ones, newest first. */
  jobs(): PrintJobStatus[]
  /**
   * Prints a new job, which may have no pieces. With `kick`, the drawer opens first, and only once for this job. Pass the
   * current `order` if it is known. Resolves when the job is on disk.
   */
  add(job: StoredJob, how: { kick: boolean; order?: Order }): Promise<void>
  /** Adds a job that is printed only when the cashier confirms it. */
  ask(job: StoredJob): Promise<void>
  /** Records that the job's only piece was issued as a document. A job waiting for the printer stays queued. */
  handedOut(job: StoredJob): Promise<void>
  /** When the drawer last failed to open; undefined once a pulse gets through. */
  shutAt(): string | undefined
  /** Opens the drawer immediately or not at all, regardless of queued jobs. */
  openDrawer(): Promise<DrawerOutcome>
  /** Queries the printer's status, unless a running job is already reporting it. */
  look(): Promise<void>
  /** Call when the till's printers change, so that no job keeps waiting for a removed printer. */
  printersChanged(): void
  /**
   * Queues a piece that does not belong to an order. It is not journalled, so it is never offered for a retry.
   * @param dropAt if this signal aborts before the piece is printed, the piece is abandoned
   * @returns whether the piece was printed
   */
  slip(pieces: PrintItem | PrintItem[], dropAt?: AbortSignal): Promise<boolean>
  /** Prints the job's unconfirmed pieces. @throws Refusal `NOT_FOUND` */
  retry(jobId: string): Promise<void>
  /** Drops the rest of the job. @throws Refusal `NOT_FOUND` */
  dismiss(jobId: string): Promise<void>
  close(): Promise<void>
}

/** How many finished jobs are still shown. */
const doneShown = 8

interface SpoolWork {
  state: PrintJobStatus['state']
  problem?: PrintJobStatus['problem']
  cancel?: AbortController
}

export function createSpool(options: {
  journal: PrintJournal
  settings(): TillPrinters | undefined
  printers?: SystemPrinters | undefined
  read(job: StoredJob, piece: number, order?: Order): Promise<Printable | undefined>
  readOrder(orderId: string): Promise<Order>
  /** Reports that the cash drawer opened, without actually opening it. */
  pretendsDrawer?: boolean
  clock: Clock
  log: Log
  onChange(): void
}): Spool {
  const { journal, settings, read, clock, log, onChange } = options
  const works = new Map<string, SpoolWork>()
  const closing = new AbortController()
  const printer = attachPrinters(options)
  /** Jobs run one at a time. Given two jobs at once, the printer would either accept only one or interleave them. */
  let last: Promise<unknown> = Promise.resolve()
  let queued = 0
  /** Why a slip is waiting. Slips are not listed, so the jobs queued behind it show the reason. */
  let slipDelay: PrintJobStatus['problem']
  let shutAt: string | undefined

  // Unfinished jobs from an earlier run are never printed automatically: the cashier decides.
  for (const record of journal.jobs.values())
    if (!isDone(record))
      works.set(record.job.jobId, { state: record.sent > record.printed ? 'unsure' : 'failed' })

  const inTurn = <T>(work: () => Promise<T>): Promise<T> => {
    queued++
    const done = last.then(work).finally(() => queued--)
    last = done.catch(() => {})
    return done
  }

  const run = async (record: JobRecord, order?: Order, latest?: () => Promise<Order>): Promise<void> => {
    const { job } = record
    const work = works.get(job.jobId)
    if (work?.state !== 'waiting') return
    if (!settings() || closing.signal.aborted) return end(record, work, 'failed')
    work.state = 'printing'
    work.cancel = new AbortController()
    onChange()
    const from = record.printed
    const left = piecesOf(job) - from
    const pieces = Array.from(
      { length: left },
      // A receipt shows the order as it was after its step. A ticket must still be valid when it is printed.
      (_, n): PrintItem =>
        job.receipt && n === left - 1
          ? { on: 'receipts', read: () => read(job, from + n, order) }
          : { on: 'tickets', read: async () => read(job, from + n, await latest?.()) },
    )
    try {
      await printer.print(pieces, {
        signal: AbortSignal.any([closing.signal, work.cancel.signal]),
        // A retry must not make the journal forget pieces sent by an earlier attempt.
        sending: n => journal.sent(job.jobId, Math.max(record.sent, from + n + 1)),
        printed(count) {
          if (from + count <= record.printed) return
          journal.confirmed(job.jobId, from + count)
          onChange()
        },
        delayed(delay) {
          if (work.problem === delay) return
          work.problem = delay
          onChange()
        },
      })
      delete work.problem
      work.state = 'printed'
      const done = [...works].filter(([, { state }]) => state === 'printed')
      for (const [jobId] of done.slice(0, -doneShown)) works.delete(jobId)
      onChange()
    } catch (error) {
      failed(error, record, work)
    }
  }

  const failed = (error: unknown, record: JobRecord, work: SpoolWork) => {
    if (error instanceof PrinterFailure) {
      work.problem = error.problem
    } else if (isRefusal(error, 'TICKET_KEY_REVOKED')) {
      work.problem = 'key-revoked'
    } else if (!work.cancel?.signal.aborted && !closing.signal.aborted) {
      work.problem = 'no-order'
      log.error(
        { 'event.action': 'print-failed', 'order.id': record.job.orderId, err: error },
        'could not print an order',
      )
    }
    end(record, work, record.sent > record.printed ? 'unsure' : 'failed')
  }

  const end = (record: JobRecord, work: SpoolWork, state: 'unsure' | 'failed') => {
    if (record.dismissed) works.delete(record.job.jobId)
    else work.state = state
    onChange()
  }

  const follow = (order: Order) =>
    latestOf(
      order,
      () => options.readOrder(order.orderId),
      err =>
        log.warn(
          { 'event.action': 'print-unchecked', 'order.id': order.orderId, err },
          'could not check whether the tickets are still valid',
        ),
    )

  const written = async (job: StoredJob) => {
    try {
      await journal.pending(job)
    } catch (error) {
      throw new Refusal('DISK_FAILED', {}, { cause: error })
    }
  }

  const known = (jobId: string): { record: JobRecord; work: SpoolWork } => {
    const record = journal.jobs.get(jobId)
    const work = works.get(jobId)
    if (!record || !work || record.dismissed) throw new Refusal('NOT_FOUND', { what: 'print job', id: jobId })
    return { record, work }
  }

  const openDrawer = async () => {
    const outcome = options.pretendsDrawer ? 'opened' : await printer.openDrawer()
    const before = shutAt
    shutAt = outcome === 'shut' ? instantOf(clock) : undefined
    if (shutAt !== before) onChange()
    return outcome
  }

  return {
    printer: printer.view,
    openDrawer,
    shutAt: () => shutAt,
    jobs() {
      return [...works].reverse().flatMap(([jobId, { state, problem }]) => {
        const record = journal.jobs.get(jobId)
        return record ? viewOf(record, state, state === 'waiting' ? slipDelay : problem) : []
      })
    },
    async add(job, { kick, order }) {
      await written(job)
      const record = journal.jobs.get(job.jobId)
      if (kick) void openDrawer()
      if (!record || isDone(record)) return
      works.delete(job.jobId)
      works.set(job.jobId, { state: 'waiting' })
      const latest = order && follow(order)
      void inTurn(() => run(record, order, latest))
      onChange()
    },
    async ask(job) {
      await written(job)
      works.set(job.jobId, { state: 'failed' })
      onChange()
    },
    async handedOut(job) {
      const isNew = !journal.jobs.has(job.jobId)
      await Promise.all([isNew && written(job), journal.sent(job.jobId, 1)])
      if (isNew) journal.confirmed(job.jobId, 1)
    },
    async look() {
      if (queued === 0) await inTurn(printer.look)
    },
    printersChanged() {
      printer.changed()
      // Check the system's print queue now. This uses no paper, and immediately shows if the wrong printer was chosen.
      if (printer.hasQueue()) void inTurn(printer.look)
    },
    slip: (pieces, dropAt) =>
      inTurn(async () => {
        const signal = dropAt ? AbortSignal.any([closing.signal, dropAt]) : closing.signal
        try {
          await printer.print([pieces].flat(), {
            signal,
            delayed(delay) {
              if (slipDelay === delay) return
              slipDelay = delay
              onChange()
            },
          })
          return true
        } catch (error) {
          if (error instanceof PrinterFailure || signal.aborted) return false
          throw error
        } finally {
          slipDelay = undefined
          onChange()
        }
      }),
    async retry(jobId) {
      const { record, work } = known(jobId)
      if (work.state !== 'unsure' && work.state !== 'failed') return
      work.state = 'waiting'
      delete work.problem
      onChange()
      void inTurn(() => run(record))
    },
    async dismiss(jobId) {
      const { work } = known(jobId)
      await journal.dismissed(jobId)
      work.cancel?.abort()
      works.delete(jobId)
      onChange()
    },
    async close() {
      closing.abort()
      await last
    },
  }
}

function viewOf(
  record: JobRecord,
  state: PrintJobStatus['state'],
  problem: PrintJobStatus['problem'],
): PrintJobStatus {
  const { job, sent, printed } = record
  const { jobId, orderId, number, at, receipt, places, gifts, drawer } = job
  return {
    jobId,
    orderId,
    number,
    at,
    receipt,
    tickets: places.length,
    ...(gifts && { gifts: gifts.length }),
    state,
    sent,
    printed,
    ...(problem && { problem }),
    ...(drawer && { drawerPaper: nameOf(drawer.subject) }),
  }
}
