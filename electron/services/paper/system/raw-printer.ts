import type { DrawerOutcome } from '#shared/paper/contract'
import type { Log } from '../../../platform/logging/log'
import { platform } from '../../../platform/os'
import type { QueuedJob } from '../../../platform/os/model'
import { type Printer, PrinterFailure } from '../printer'
import { drawerPulse } from '../printer/commands'
import { followQueue, piecesInJob } from './queue'

const title = 'TickETCD Box Office'
/** A pulse that is still queued after this time is cancelled, because it could open an unattended drawer. */
const pulseWithinMs = 10_000

/** A roll printer behind a print queue that passes ESC/POS through unchanged. Its status comes only from the queue. */
export function createRawPrinter(name: string, log: Log, onLabel: (label: string) => void): Printer {
  const { printers } = platform
  const queue = followQueue({ find: () => printers.queue(name), log, onLabel })
  let pulses: Promise<unknown> = Promise.resolve()

  async function pulse(signal: AbortSignal): Promise<DrawerOutcome> {
    let hasStarted = false
    const submit = async (): Promise<QueuedJob> => {
      const job = await printers.sendRaw(name, { title, bytes: drawerPulse.inTurn }, signal)
      const state = async () => {
        const now = await job.state()
        hasStarted = now === 'printing'
        return now
      }
      return { ...job, state }
    }
    try {
      if (await queue.look()) return 'shut'
      await queue.print(submit, {
        signal,
        delayed(delay) {
          if (delay) throw new PrinterFailure('off')
        },
      })
      return 'unconfirmed'
    } catch (error) {
      // Some printers keep a job open for several seconds after executing it.
      return hasStarted && !(error instanceof PrinterFailure) ? 'unconfirmed' : 'shut'
    }
  }

  return {
    model: undefined,
    paperLow: false,
    look: queue.look,
    openDrawer() {
      const signal = AbortSignal.timeout(pulseWithinMs)
      const outcome = pulses.then(() => pulse(signal))
      pulses = outcome
      return outcome
    },
    async print(job) {
      const { pieces, signal } = job
      for (let out = 0; out < pieces.length; job.printed?.(out)) {
        await queue.getReady(job)
        const next = pieces.slice(out, out + piecesInJob)
        const bytes = Buffer.concat(await Promise.all(next.map(piece => piece(undefined))))
        // Open the drawer before printing.
        await pulses
        signal.throwIfAborted()
        out += next.length
        await job.sending?.(out - 1)
        if (bytes.length > 0) await queue.print(() => printers.sendRaw(name, { title, bytes }, signal), job)
      }
    },
  }
}
