import { isRefusal, Refusal } from '#shared/contract/refusals'
import type { Order } from '#shared/orders/order'
import type { DrawerOutcome, PrintJobStatus, PrinterView } from '#shared/paper/contract'
import type { TillPrinters } from '#shared/paper/till-printers'
import { type Clock, instantOf } from '../../platform/clock'
import type { Log } from '../../platform/logging/log'
import { attachPrinters } from './attached'
import { nameOf } from './drawer-job'
import { isDone, type JobRecord, type PrintJournal, piecesOf, type StoredJob } from './journal'
import { latestOf } from './latest-order'
import type { PrintItem, Printable } from './printable'
import { PrinterFailure } from './printer'
import type { SystemPrinters } from './system/host'

/** What waits to be printed at this terminal, and what became of it. */
export interface Spool {
  printer(): PrinterView
  /** The jobs that are not done, and the last ones that are; the newest first. */
  jobs(): PrintJobStatus[]
  /**
   * Prints a new job, which may have no paper at all. With `kick` the drawer opens first, and never again for this job.
   * Pass the current `order` if it is known. Resolves when the job is on disk.
   */
  add(job: StoredJob, how: { kick: boolean; order?: Order }): Promise<void>
  /** Adds a job that is printed only when the cashier confirms it. */
  ask(job: StoredJob): Promise<void>
  /** Records that the job's one piece has left the till as a document. A job that waits for the printer stays. */
  handedOut(job: StoredJob): Promise<void>
  /** When the drawer last stayed shut although it should have opened; undefined once a pulse gets through. */
  shutAt(): string | undefined
  /** Opens the drawer now or never, whatever waits to be printed. */
  openDrawer(): Promise<DrawerOutcome>
  /** Queries the printer's status, unless a job is running and already reports it. */
  look(): Promise<void>
  /** The till has other printers now. Nothing goes on waiting for one that it no longer has. */
  printersChanged(): void
  /**
   * Prints a piece that belongs to no order, in its turn. The journal does not record it, so it is never offered again.
   * @param dropAt gives it up if it has not come out by then
   * @returns whether it came out
   */
  slip(pieces: PrintItem | PrintItem[], dropAt?: AbortSignal): Promise<boolean>
  /** Prints the job's unconfirmed pieces. @throws Refusal `NOT_FOUND` */
  retry(jobId: string): Promise<void>
  /** Drops the rest of the job. @throws Refusal `NOT_FOUND` */
  dismiss(jobId: string): Promise<void>
  close(): Promise<void>
}

/** How many jobs that are done are still shown. */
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
  /** The cash drawer stays shut, and is said to have opened. */
  pretendsDrawer?: boolean
  clock: Clock
  log: Log
  onChange(): void
}): Spool {
  const { journal, settings, read, clock, log, onChange } = options
  const works = new Map<string, SpoolWork>()
  const closing = new AbortController()
  const printer = attachPrinters(options)
  /** Jobs run one at a time. Given two at once, the printer would take only one, or mix them. */
  let last: Promise<unknown> = Promise.resolve()
  let queued = 0
  /** Why a slip waits. A slip is not shown, so the jobs behind it show its reason. */
  let slipDelay: PrintJobStatus['problem']
  let shutAt: string | undefined

  // Unfinished jobs of an earlier run are never printed automatically: the cashier decides.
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
      // A receipt shows the order as its step left it. A ticket must still be valid when it is printed.
      (_, n): PrintItem =>
        job.receipt && n === left - 1
          ? { on: 'receipts', read: () => read(job, from + n, order) }
          : { on: 'tickets', read: async () => read(job, from + n, await latest?.()) },
    )
    try {
      await printer.print(pieces, {
        signal: AbortSignal.any([closing.signal, work.cancel.signal]),
        // A retry must not make the journal forget pieces that an earlier try has sent.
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
      // Asking the system costs no paper, and shows a wrong choice at once.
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

function viewOf(record: JobRecord, state: PrintJobStatus['state'], problem: PrintJobStatus['problem']): PrintJobStatus {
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
