import type { DrawerOutcome } from '#shared/paper/contract'
import type { DirectAddress } from '#shared/paper/printer'
import { createAsking } from './asking'
import { drawerPulse } from './commands'
import { Conversation, type PrinterTraits } from './conversation'
import { PrinterFailure } from './line'
import { type Delay, type PrintJob, printOn, usualPatience } from './print'

export { PrinterFailure } from './line'

/**
 * The roll printer at one address. It accepts one connection at a time, so concurrent operations share one. The
 * connection is closed when idle, because another till may also use the printer.
 */
export interface Printer {
  readonly model: string | undefined
  readonly paperLow: boolean
  /** Prints a job. The caller must run one job at a time. @throws PrinterFailure; the abort reason of the job's signal */
  print(job: PrintJob): Promise<void>
  /** Opens the drawer now, ahead of any job. */
  openDrawer(): Promise<DrawerOutcome>
  /** Checks between jobs whether anything prevents printing. @throws PrinterFailure */
  look(): Promise<Delay | undefined>
}

export function createPrinter(address: DirectAddress, patience = usualPatience): Printer {
  const asking = createAsking()
  let known: PrinterTraits = {}
  let shared: Promise<Conversation> | undefined
  let users = 0
  let closed = Promise.resolve()

  const connected = async <T>(work: (talk: Conversation) => Promise<T>): Promise<T> => {
    shared ??= closed.then(() => Conversation.open(address, known))
    const opening = shared
    users++
    try {
      return await work(await opening)
    } catch (error) {
      // The printer may be replaced before the next attempt.
      if (error instanceof PrinterFailure) {
        known = {}
        asking.forget()
      }
      throw error
    } finally {
      if (--users === 0) {
        shared = undefined
        closed = opening.then(talk => talk.close()).catch(() => {})
      }
    }
  }

  // Do not send a pulse that the printer cannot execute now, because it would open the drawer later, when no one is
  // there.
  const pulse = async (talk: Conversation): Promise<DrawerOutcome> => {
    if ((await asking.recent(talk)) || (talk.known.tellsStatus && (await asking.next(talk)))) {
      await talk.send(drawerPulse.atOnce)
      return 'opened'
    }
    if (talk.known.tellsStatus) return 'shut'
    const { confirmed } = talk
    const isMoving = () =>
      talk.known.confirms ? confirmed === talk.marked || talk.confirmed > confirmed : talk.unsent === 0
    if (!(await talk.until(isMoving, patience.slowMs))) return 'shut'
    await talk.send(drawerPulse.inTurn)
    return 'unconfirmed'
  }

  const look = async (talk: Conversation) => {
    const status = await asking.next(talk)
    if (!status || status.problem) return status?.problem
    if (talk.known.confirms !== false) await talk.tryMark()
    if (talk.known.confirms) return undefined
    const paper = await asking.next(talk, undefined, 'paper')
    talk.known.paperLow = paper?.paperLow ?? false
    return paper?.problem
  }

  return {
    get model() {
      return known.model || undefined
    },
    get paperLow() {
      return known.paperLow ?? false
    },
    print: job => connected(talk => printOn(talk, asking, job, patience)),
    look: () => connected(look),
    openDrawer: () =>
      connected(pulse).catch((error: unknown) => {
        if (error instanceof PrinterFailure) return 'shut'
        throw error
      }),
  }
}
