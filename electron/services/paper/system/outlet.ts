import { setTimeout as pause } from 'node:timers/promises'
import type { InstalledPrinter } from '#shared/paper/system-printer'
import type { Log } from '../../../logging/log'
import type { Outlet, Piece, PrintHooks } from '../printable'
import { PrinterFailure } from '../printer'
import { documentOf } from './document'
import type { ListedPrinter, SystemDocument, SystemJob, SystemPrinters } from './host'

/** How many tickets on stock or sheets make one job of the system. Only these are in doubt after a failure. */
const ticketsInJob = 12
/** The pause between two questions about a job begins at an eighth of this, and doubles. */
const askEveryMs = 1_000
/** An office printer may take this long to wake up. */
const slowMs = 20_000

/** A printer of the system. A piece is out when the system says that its job is printed. */
export function systemOutlet(
  { name, paper }: InstalledPrinter,
  { printers: host, log }: { printers?: SystemPrinters | undefined; log: Log },
  onLabel: (label: string) => void,
): Outlet {
  const printers = () => {
    if (!host) throw new PrinterFailure('needs-desktop')
    return host
  }
  const warn = (err: unknown) =>
    void log.warn({ 'event.action': 'system-print-failed', err }, 'the system’s printing failed')
  const listed = async () => (await printers().list().catch(warn))?.find(one => one.name === name)

  async function look() {
    const printer = await listed()
    if (!printer) throw new PrinterFailure('gone')
    onLabel(printer.label)
    if (printer.problem === 'refused') throw new PrinterFailure('refused')
    return printer.problem
  }

  /** Jobs wait here and not in the system, where they would come out whenever somebody resumes the printer. */
  async function getReady({ signal, delayed }: PrintHooks) {
    while ((await look()) === 'stopped') {
      delayed('stopped')
      await pause(askEveryMs, undefined, { signal })
    }
    delayed(undefined)
  }

  async function untilPrinted(job: SystemJob, { signal, delayed }: PrintHooks) {
    const since = performance.now()
    for (let waitMs = askEveryMs / 8; ; waitMs = Math.min(askEveryMs, waitMs * 2)) {
      const state = await job.state()
      if (state === 'printed') return delayed(undefined)
      if (state === 'lost') throw new Error('the system has given the job up')
      if (waitMs === askEveryMs)
        delayed(delayOf(await listed()) ?? (performance.now() - since >= slowMs ? 'slow' : undefined))
      await pause(waitMs, undefined, { signal })
    }
  }

  async function send(document: SystemDocument, hooks: PrintHooks) {
    let job: SystemJob | undefined
    try {
      job = await printers().print(name, document, hooks.signal)
      await untilPrinted(job, hooks)
    } catch (error) {
      // The cashier decides about this paper now, so the system must not print it later.
      await job?.cancel().catch(() => {})
      hooks.signal.throwIfAborted()
      warn(error)
      throw new PrinterFailure(job ? 'unconfirmed' : 'refused', error)
    }
  }

  /** Each paper on a roll is a job of its own, because drivers cut after a job. */
  const nextJob = (pieces: readonly Piece[]) => {
    const tickets = paper.kind === 'roll' ? [] : pieces.filter(({ on }) => on === 'tickets')
    return pieces.slice(0, Math.min(tickets.length, ticketsInJob) || 1)
  }

  return {
    look,
    async print(pieces, hooks) {
      for (let out = 0; out < pieces.length; hooks.printed?.(out)) {
        await getReady(hooks)
        const next = nextJob(pieces.slice(out))
        const papers = (await Promise.all(next.map(piece => piece.read()))).filter(one => one !== undefined)
        const document = papers.length > 0 ? await documentOf(papers, paper) : undefined
        hooks.signal.throwIfAborted()
        out += next.length
        await hooks.sending?.(out - 1)
        if (document) await send(document, hooks)
      }
    },
  }
}

/** A printer that takes no new jobs still prints those that it has. */
const delayOf = (printer: ListedPrinter | undefined) =>
  printer?.problem === 'refused' ? undefined : printer?.problem
