import type { InstalledPrinter } from '#shared/paper/system-printer'
import type { Log } from '../../../platform/logging/log'
import type { Outlet, PrintItem } from '../printable'
import { PrinterFailure } from '../printer'
import { documentOf } from './document'
import type { SystemPrinters } from './host'
import { followQueue, piecesInJob } from './queue'

/** An installed printer that receives pages through its driver. A piece counts as printed when the system says so. */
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
    void log.warn(
      { 'event.action': 'system-print-failed', err },
      'printing through the operating system failed',
    )
  const find = async () => (await printers().list().catch(warn))?.find(one => one.name === name) ?? 'gone'
  const queue = followQueue({ find, log, onLabel })

  /** On a roll, each piece is a separate job, because drivers cut after each job. */
  const nextJob = (pieces: readonly PrintItem[]) => {
    const tickets = paper.kind === 'roll' ? [] : pieces.filter(({ on }) => on === 'tickets')
    return pieces.slice(0, Math.min(tickets.length, piecesInJob) || 1)
  }

  return {
    look: queue.look,
    async print(pieces, hooks) {
      for (let out = 0; out < pieces.length; hooks.printed?.(out)) {
        await queue.getReady(hooks)
        const next = nextJob(pieces.slice(out))
        const papers = (await Promise.all(next.map(piece => piece.read()))).filter(one => one !== undefined)
        const document = papers.length > 0 ? await documentOf(papers, paper) : undefined
        hooks.signal.throwIfAborted()
        out += next.length
        await hooks.sending?.(out - 1)
        if (document) await queue.print(() => printers().print(name, document, hooks.signal), hooks)
      }
    },
  }
}
