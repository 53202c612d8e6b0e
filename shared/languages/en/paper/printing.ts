import type { PrinterView, PrintJobStatus } from '../../../paper/contract'
import { count, counted, isOne, listOf } from '../format'

type PrintedDocumentName = 'tickets' | 'receipt' | 'reservation' | 'invoice'

const papers = ({ tickets, gifts, receipt }: PrintJobStatus) => {
  const pieces = [tickets && counted(tickets, 'ticket'), gifts && counted(gifts, 'gift card')].flatMap(
    part => part || [],
  )
  return pieces.length === 0 ? 'Receipt' : listOf(receipt ? [...pieces, 'receipt'] : pieces)
}
const all = (job: PrintJobStatus) => job.tickets + (job.gifts ?? 0) + (job.receipt ? 1 : 0)
const problems: Record<NonNullable<PrintJobStatus['problem']>, string> &
  Partial<Record<PrinterView['state'], string>> = {
  off: 'The printer is off or not connected.',
  slow: 'The printer is slow.',
  'out-of-paper': 'The printer is out of paper. Load more paper and printing will resume.',
  'cover-open': 'The printer cover is open. Close it and printing will resume.',
  fault: 'The printer reports a fault.',
  'no-printer':
    'The device at the printer’s address is not a receipt printer. Ask a manager to check the address.',
  unconfirmed: 'The printer did not confirm what it printed.',
  'no-order': 'The order cannot be loaded right now.',
  'key-revoked':
    'This till’s ticket key has been revoked. Ask an admin to create a new one in Settings, then print again.',
  gone: 'The computer can no longer find the printer. Check the cable and the computer’s print service, or ask a manager to choose another printer in Settings.',
  stopped: 'The printer is paused. Resume it in the computer’s settings and printing will continue.',
  refused: 'The printer is not accepting jobs. Check it in the computer’s settings.',
  'needs-desktop': 'Only the desktop application can use this till’s printer.',
}

const drawerPapers = { z: 'Z report', x: 'X report for shift', provisional: 'Count for shift', slip: 'Slip' }
const drawerPaperIs: Record<PrintJobStatus['state'], string> = {
  waiting: 'is waiting for the printer',
  printing: 'is being printed',
  printed: 'has been printed',
  unsure: 'may be incomplete',
  failed: 'was not printed',
}

const documentNames: Record<PrintedDocumentName, string> = {
  tickets: 'Tickets',
  receipt: 'Receipt',
  reservation: 'Reservation',
  invoice: 'Invoice',
}

export const printingText = {
  label: 'Printing',
  left: 'Left for collection',
  again: 'Print',
  leave: 'Skip printing',
  all: (n: number) => `Print all ${count(n)}`,
  leaveAll: 'Skip all',
  several: (n: number) => `${count(n)} sales have not been printed`,
  others: (n: number) =>
    isOne(n) ? 'Check the printer for one other sale.' : `Check the printer for ${count(n)} other sales.`,
  alsoWaiting: (numbers: string) => `Also waiting: ${numbers}`,
  shareUnreachable:
    'The shared printer cannot be reached. Check that its name is correct, the other computer is on and the printer is shared.',
  document: 'PDF',
  mail: 'Send by email',
  asDocument: (what: PrintedDocumentName) => `${documentNames[what]} as PDF`,
  ticketsOf: (number: string) => `Tickets for ${number} as PDF`,
  /** Shown when nothing was printed automatically. */
  noJob: (what: PrintedDocumentName, hasPrinter: boolean) =>
    what !== 'tickets'
      ? documentNames[what]
      : hasPrinter
        ? 'Not printed automatically'
        : 'No printer at this till',
  title: (job: PrintJobStatus): string => {
    const { number, state, sent, printed } = job
    if (job.drawerPaper) return `${drawerPapers[job.drawerPaper.is]} ${number} ${drawerPaperIs[state]}`
    if (state === 'printed') return `${papers(job)} printed · ${number}`
    if (state === 'waiting') return `${papers(job)} to be printed · ${number}`
    if (state === 'printing') return `Printing ${Math.min(printed + 1, all(job))} of ${all(job)} · ${number}`
    if (state === 'failed') return `Not printed: ${papers(job).toLowerCase()} · ${number}`
    const asked = isOne(sent - printed) ? 'One item' : `${sent - printed} items`
    return `${asked} for ${number} may already have been printed`
  },
  problem: (state: PrinterView['state']): string | undefined => problems[state],
  /** @param advice replaces the default message for the job's problem */
  detail: (
    { state, problem, sent, printed, drawerPaper }: PrintJobStatus,
    advice?: string,
  ): string | undefined => {
    const why = state === 'printed' || !problem ? undefined : (advice ?? problems[problem])
    if (state !== 'unsure') return why
    const check = drawerPaper
      ? 'Check the printer. A reprint will be marked as a copy.'
      : printed > 0
        ? `Between ${printed} and ${sent} items were printed. Check the printer first.`
        : 'Check the printer, and print again only if nothing came out.'
    return why ? `${why}\n${check}` : check
  },
}
