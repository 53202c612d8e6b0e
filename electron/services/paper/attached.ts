import type { DrawerOutcome, PrinterView } from '#shared/contract/paper'
import type { PrinterSettings } from '#shared/domain/printer'
import { createPrinter, type Printer, PrinterFailure, type PrintJob } from './printer'
import { needsModel, type RollWidth, widthOf } from './roll/width'

/** Renders one piece of paper for the printer's width. Empty if the piece should no longer be printed. */
export type Piece = (width: RollWidth) => Promise<Uint8Array>

/** The printer that the till's settings name now, and its last known state. A new address is a new printer. */
export interface Attached {
  view(): PrinterView
  /** @throws PrinterFailure, also if the till has no printer; the reason of the signal */
  print(pieces: readonly Piece[], hooks: Omit<PrintJob, 'pieces' | 'needsModel'>): Promise<void>
  openDrawer(): Promise<DrawerOutcome>
  /** Asks the printer for its state. Call it between two jobs. */
  look(): Promise<void>
}

interface Watched {
  address: string
  printer: Printer
  state: PrinterView['state']
}

export function attachPrinter(settings: () => PrinterSettings | undefined, onChange: () => void): Attached {
  let last: Watched | undefined

  const watched = (printing: PrinterSettings): Watched => {
    const address = JSON.stringify(printing.address)
    if (last?.address !== address)
      last = { address, printer: createPrinter(printing.address), state: 'unknown' }
    return last
  }

  const became = (own: Watched, state: PrinterView['state']) => {
    if (own.state === state) return
    own.state = state
    onChange()
  }

  return {
    view() {
      const printing = settings()
      if (!printing) return { state: 'none', paperLow: false }
      const { state, printer } = watched(printing)
      return {
        state,
        paperLow: printer.paperLow,
        settings: printing,
        ...(printer.model && { model: printer.model }),
      }
    },
    async print(pieces, hooks) {
      const printing = settings()
      if (!printing) throw new PrinterFailure('off')
      const own = watched(printing)
      try {
        await own.printer.print({
          ...hooks,
          pieces: pieces.map(piece => model => piece(widthOf(printing, model))),
          needsModel: needsModel(printing),
          delayed(delay) {
            hooks.delayed(delay)
            became(own, delay ?? 'ready')
          },
        })
      } catch (error) {
        if (error instanceof PrinterFailure) became(own, error.problem)
        throw error
      }
    },
    async openDrawer() {
      const printing = settings()
      return printing ? watched(printing).printer.openDrawer() : 'shut'
    },
    async look() {
      const printing = settings()
      if (!printing) return
      const own = watched(printing)
      try {
        own.state = (await own.printer.look()) ?? 'ready'
      } catch (error) {
        if (!(error instanceof PrinterFailure)) throw error
        own.state = error.problem
      }
      onChange()
    },
  }
}
