import type { PrinterView, PrintStatus } from '#shared/paper/contract'
import type { PrinterAddress } from '#shared/paper/printer'
import type { GalleryState } from '../../gallery/state'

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

/** A Windows till. Unless overridden by `printers`, it prints tickets on ticket stock and receipts on a roll, both as pages. */
function desk(
  state: PrinterView['state'],
  jobs: PrintStatus['jobs'] = [],
  printers: object = { systemPrinter },
) {
  const printer = {
    state,
    paperLow: false,
    system: 'windows',
    ...(state !== 'ready' && { name: 'Lemur' }),
    ...printers,
  }
  return { 'paper.jobs': { kind: 'snapshot', epoch: 'gallery', revision: 1, value: { printer, jobs } } }
}

const roll = (address: PrinterAddress) => ({
  settings: { address, widthMm: 80, printsTickets: true, printsReceipt: true, opensDrawer: true },
})
const installedRoll = roll({ kind: 'queue', name: 'TM-T20' })

const job = { jobId: 'job', orderId: 'order', number: 'T01-000412', at: '', tickets: 2, receipt: true }
const paused = desk('stopped', [
  { ...job, jobId: 'third', number: 'T01-000414', sent: 0, printed: 0, state: 'waiting' },
  { ...job, jobId: 'second', number: 'T01-000413', sent: 0, printed: 0, state: 'waiting' },
  { ...job, sent: 0, printed: 0, state: 'printing', problem: 'stopped' },
])
const share = '\\\\FOYER-PC\\TM-T20'

export const states: Record<string, GalleryState> = {
  'printer/full': {
    ...setup,
    answers: { ...desk('ready'), 'paper.systemPrinters': { printers } },
    shows: ({ systemPrinterText }) => systemPrinterText.notOnStock,
  },
  'printer/failing': {
    ...setup,
    answers: { ...desk('gone'), 'paper.systemPrinters': { printers: [] } },
    shows: ({ systemPrinterText }) => systemPrinterText.on.windows.install,
  },
  'printer/receipt-printer': {
    ...setup,
    answers: { ...desk('ready', [], installedRoll), 'paper.systemPrinters': { queues: printers } },
    shows: ({ systemPrinterText }) => systemPrinterText.queueHint,
  },
  'printer/no-receipt-printer': {
    ...setup,
    answers: {
      ...desk('gone', [], { ...installedRoll, name: 'TM-T20' }),
      'paper.systemPrinters': { queues: [] },
    },
    shows: ({ systemPrinterText }) => systemPrinterText.on.windows.install,
  },
  'printer/port': {
    ...setup,
    answers: desk('ready', [], roll({ kind: 'device', path: 'COM3' })),
    shows: ({ systemPrinterText }) => systemPrinterText.on.windows.pathHint,
  },
  'printer/missing-port': {
    ...setup,
    answers: {
      ...desk('off', [], { ...roll({ kind: 'device', path: 'COM7' }), name: undefined }),
      'paper.testTicket': {},
      'paper.openDrawer': { opened: false, outcome: 'shut' },
    },
    shows: ({ systemPrinterText }) => systemPrinterText.on.windows.findPort,
  },
  'printer/unreachable-share': {
    ...setup,
    answers: desk('gone', [], { ...roll({ kind: 'device', path: share }), name: share }),
    shows: ({ printingText }) => printingText.shareUnreachable,
  },
  'printer/in-a-browser': {
    ...setup,
    answers: { ...desk('needs-desktop'), 'paper.systemPrinters': {} },
    shows: ({ systemPrinterText }) => systemPrinterText.needsDesktop,
  },
  'printer/paused': {
    path: '/counter/:seated',
    role: 'cashier',
    answers: paused,
    shows: ({ printingText }) => printingText.problem('stopped') ?? '',
  },
  'printer/paused-with-basket': {
    path: '/counter/:seated',
    role: 'cashier',
    hasBasket: true,
    answers: paused,
    shows: ({ printingText }) => printingText.problem('stopped') ?? '',
  },
}
