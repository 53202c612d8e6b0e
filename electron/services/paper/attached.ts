import type { DrawerOutcome, PrinterView } from '#shared/paper/contract'
import { type PrinterSettings, routeTo } from '#shared/paper/printer'
import type { InstalledPrinter } from '#shared/paper/system-printer'
import type { TillPrinters } from '#shared/paper/till-printers'
import type { Log } from '../../platform/logging/log'
import { platform } from '../../platform/os'
import type { Outlet, PrintHooks, PrintItem } from './printable'
import { createPrinter, type Printer, PrinterFailure } from './printer'
import { rollBytes } from './roll/papers'
import { needsModel, widthOf } from './roll/width'
import type { SystemPrinters } from './system/host'
import { systemOutlet } from './system/outlet'
import { createRawPrinter } from './system/raw-printer'

/** The printers in the till's current settings, and their last known states. A new address counts as a new printer. */
export interface Attached {
  view(): PrinterView
  /**
   * Prints each piece on its printer, in order.
   * @throws PrinterFailure, including when the till has no printer for a piece; the signal's abort reason
   */
  print(pieces: readonly PrintItem[], hooks: PrintHooks): Promise<void>
  openDrawer(): Promise<DrawerOutcome>
  /** Queries the printers' status. Call it between jobs. */
  look(): Promise<void>
  /** Call when the settings change. Anything printing on a printer that is no longer configured fails. */
  changed(): void
  /** Whether one of the printers is behind a print queue. */
  hasQueue(): boolean
}

/** An outlet (a printer and its paper), with the key that identifies the printer. */
interface AttachedPrinter extends Outlet {
  key: string
  /** The name of the printer's print queue. */
  name?: string
  needsDesktop?: boolean
}

export function attachPrinters(options: {
  settings(): TillPrinters | undefined
  printers?: SystemPrinters | undefined
  log: Log
  onChange(): void
}): Attached {
  const { settings, printers, log, onChange } = options
  const states = new Map<string, PrinterView['state']>()
  /** Each printer's display name, once the system has listed it. */
  const labels = new Map<string, string>()
  let last: { key: string; printer: Printer } | undefined
  let running: { key: string; dropped: AbortController } | undefined

  const rollPrinter = ({ address }: PrinterSettings) => {
    const key = JSON.stringify(address)
    if (last?.key !== key) {
      const route = routeTo(address)
      const printer =
        route.kind === 'queue'
          ? createRawPrinter(route.name, log, label => labels.set(route.name, label))
          : createPrinter(route)
      last = { key, printer }
      states.delete(key)
    }
    return last
  }
  const ofRoll = (settings: PrinterSettings): AttachedPrinter => {
    const { key, printer } = rollPrinter(settings)
    const print: Outlet['print'] = (pieces, hooks) =>
      printer.print({
        ...hooks,
        pieces: pieces.map(piece => async model => rollBytes(await piece.read(), widthOf(settings, model))),
        needsModel: needsModel(settings),
      })
    const route = routeTo(settings.address)
    return { key, print, look: printer.look, ...(route.kind === 'queue' && { name: route.name }) }
  }
  const ofSystem = (printer: InstalledPrinter): AttachedPrinter => ({
    ...systemOutlet(printer, options, label => labels.set(printer.name, label)),
    key: printer.name,
    name: printer.name,
    needsDesktop: !printers,
  })

  /** The outlets for tickets and receipts. They are the same object if one roll printer prints everything. */
  const outlets = (): Record<PrintItem['on'], AttachedPrinter | undefined> => {
    const { printer, systemPrinter } = settings() ?? {}
    const roll = printer && ofRoll(printer)
    return {
      tickets: systemPrinter ? ofSystem(systemPrinter.tickets) : roll,
      receipts: systemPrinter?.receipts ? ofSystem(systemPrinter.receipts) : roll,
    }
  }
  const all = () => [...new Set(Object.values(outlets()))].filter(outlet => outlet !== undefined)
  const stateOf = ({ key, needsDesktop }: AttachedPrinter) =>
    needsDesktop ? 'needs-desktop' : (states.get(key) ?? 'unknown')

  const became = ({ key }: AttachedPrinter, state: PrinterView['state']) => {
    if (states.get(key) === state) return
    states.set(key, state)
    onChange()
  }

  /** Prints some of a job's pieces; `from` is the number of pieces before them. */
  async function printOn(
    outlet: AttachedPrinter,
    pieces: readonly PrintItem[],
    from: number,
    hooks: PrintHooks,
  ) {
    const dropped = new AbortController()
    running = { key: outlet.key, dropped }
    try {
      await outlet.print(pieces, {
        signal: AbortSignal.any([hooks.signal, dropped.signal]),
        sending: async piece => hooks.sending?.(from + piece),
        printed: count => hooks.printed?.(from + count),
        delayed(delay) {
          hooks.delayed(delay)
          became(outlet, delay ?? 'ready')
        },
      })
    } catch (error) {
      if (dropped.signal.aborted) throw new PrinterFailure('off')
      if (error instanceof PrinterFailure) became(outlet, error.problem)
      throw error
    }
  }

  return {
    view() {
      const { printer: own, systemPrinter } = settings() ?? {}
      const printer = own && rollPrinter(own).printer
      const known = all()
      const troubled = known.find(one => stateOf(one) !== 'ready' && stateOf(one) !== 'unknown')
      const shown = troubled ?? known[0]
      return {
        state: shown ? stateOf(shown) : 'none',
        system: platform.name,
        paperLow: printer?.paperLow ?? false,
        ...(own && { settings: own }),
        ...(systemPrinter && { systemPrinter }),
        ...(troubled?.name && { name: labels.get(troubled.name) ?? troubled.name }),
        ...(printer?.model && { model: printer.model }),
      }
    },
    async print(pieces, hooks) {
      const now = outlets()
      const targets = pieces.map(({ on }) => now[on])
      for (let from = 0; from < pieces.length; ) {
        const outlet = targets[from]
        if (!outlet) throw new PrinterFailure('off')
        const other = targets.findIndex((target, n) => n > from && target !== outlet)
        const to = other < 0 ? pieces.length : other
        await printOn(outlet, pieces.slice(from, to), from, hooks)
        from = to
      }
    },
    changed() {
      if (!all().some(({ key }) => key === running?.key)) running?.dropped.abort()
    },
    hasQueue: () => all().some(({ name }) => name !== undefined),
    async openDrawer() {
      const own = settings()?.printer
      return own ? rollPrinter(own).printer.openDrawer() : 'shut'
    },
    async look() {
      for (const outlet of all())
        try {
          states.set(outlet.key, (await outlet.look()) ?? 'ready')
        } catch (error) {
          if (!(error instanceof PrinterFailure)) throw error
          states.set(outlet.key, error.problem)
        }
      onChange()
    },
  }
}
