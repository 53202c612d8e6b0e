import type { PaperDesk, PrinterView } from '#shared/paper/contract'
import type { State } from '../../gallery/state'

const setup = { path: '/manage/setup', role: 'manager' } as const
const printers = [
  { name: 'Lemur', label: 'Boca Lemur' },
  { name: 'TM-T20', label: 'Epson TM-T20III' },
]
const systemPrinter: PrinterView['systemPrinter'] = {
  tickets: { name: 'Lemur', paper: { kind: 'stock', widthMm: 50.8, heightMm: 139.7 } },
  receipts: { name: 'TM-T20', paper: { kind: 'roll', widthMm: 80 } },
  printsTickets: true,
  printsReceipt: true,
}

/** A till that prints tickets on stock and receipts on a roll, both through the system. */
function desk(state: PrinterView['state'], jobs: PaperDesk['jobs'] = []) {
  const printer = { state, paperLow: false, systemPrinter, ...(state !== 'ready' && { name: 'Lemur' }) }
  return { 'paper.jobs': { kind: 'snapshot', epoch: 'gallery', revision: 1, value: { printer, jobs } } }
}

const job = { jobId: 'job', orderId: 'order', number: 'T01-000412', at: '', tickets: 2, receipt: true }

export const states: Record<string, State> = {
  'printer/full': {
    ...setup,
    answers: { ...desk('ready'), 'paper.systemPrinters': { printers } },
    shows: ({ systemPrinterText }) => systemPrinterText.notOnStock,
  },
  'printer/failing': {
    ...setup,
    answers: { ...desk('gone'), 'paper.systemPrinters': { printers: [] } },
    shows: ({ systemPrinterText }) => systemPrinterText.install,
  },
  'printer/in-a-browser': {
    ...setup,
    answers: { ...desk('needs-desktop'), 'paper.systemPrinters': {} },
    shows: ({ systemPrinterText }) => systemPrinterText.needsDesktop,
  },
  'printer/paused': {
    path: '/counter/:seated',
    role: 'cashier',
    answers: desk('stopped', [{ ...job, sent: 0, printed: 0, state: 'printing', problem: 'stopped' }]),
    shows: ({ printingText }) => printingText.problem('stopped') ?? '',
  },
}
