import type { Input } from '#shared/contract/service'
import {
  isDevicePath,
  type PrinterAddress,
  type PrinterSettings,
  type PrinterSystem,
} from '#shared/paper/printer'
import type { SystemPrinterSettings } from '#shared/paper/system-printer'
import { systemPrinterText } from '../../../ui/text/later'
import type { FormProblems } from '../../../ui/use-form'
import { addressFrom, addressProblems } from '../../settings/parts/address-fields'
import { anyPapers, choiceOf, type PaperDraft, paperFrom, stockProblems } from './papers'

/** The stored settings for each roll paper option. Plain 80 mm uses the printer model's default column count. */
const widths = {
  '80': { widthMm: 80 },
  '80/48': { widthMm: 80, columns: 48 },
  '80/42': { widthMm: 80, columns: 42 },
  '58': { widthMm: 58 },
} as const

type RollKind = PrinterAddress['kind']

/** The values of the printer form, as typed. */
export interface PrinterDraft extends PaperDraft {
  kind: 'none' | 'system' | RollKind
  /** The name of the system printer for tickets. */
  name: string
  /** Where other documents are printed when tickets go to a system printer. */
  receiptsOn: 'same' | 'system' | RollKind | 'none'
  receiptsName: string
  receiptsPaper: keyof typeof anyPapers
  /** The address of the roll printer that the till drives directly. */
  host: string
  port: string
  path: string
  queue: string
  width: keyof typeof widths
  printsTickets: boolean
  printsReceipt: boolean
  opensDrawer: boolean
}

export interface PrinterFieldsProps {
  draft: PrinterDraft
  problems: FormProblems
  system: PrinterSystem
  set(part: Partial<PrinterDraft>): void
}

export function draftOf(
  roll: PrinterSettings | undefined,
  system: SystemPrinterSettings | undefined,
): PrinterDraft {
  const { address, widthMm = 80, columns, opensDrawer = true } = roll ?? {}
  const { printsTickets = true, printsReceipt = false } = system ?? roll ?? {}
  const { tickets, receipts } = system ?? {}
  const isSame = JSON.stringify(tickets) === JSON.stringify(receipts)
  return {
    kind: system ? 'system' : (address?.kind ?? 'none'),
    name: tickets?.name ?? '',
    ...choiceOf(tickets?.paper),
    receiptsOn: isSame ? 'same' : receipts ? 'system' : (address?.kind ?? 'none'),
    receiptsName: receipts?.name ?? '',
    receiptsPaper:
      receipts?.paper.kind === 'sheet' ? receipts.paper.size : `roll-${receipts?.paper.widthMm ?? 80}`,
    host: address?.kind === 'network' ? address.host : '',
    port: address?.kind === 'network' ? String(address.port) : '9100',
    path: address?.kind === 'device' ? address.path : '',
    queue: address?.kind === 'queue' ? address.name : '',
    width: widthMm === 58 ? '58' : columns ? `80/${columns}` : '80',
    printsTickets,
    printsReceipt,
    opensDrawer,
  }
}

/** The connection type of the roll printer that the till drives directly, if it has one. */
export function rollKindOf({ kind, receiptsOn }: PrinterDraft): RollKind | undefined {
  const own = kind === 'system' ? receiptsOn : kind
  return own === 'network' || own === 'device' || own === 'queue' ? own : undefined
}

function addressOf(draft: PrinterDraft) {
  const kind = rollKindOf(draft)
  if (kind === 'network') return { kind, ...addressFrom(draft) }
  if (kind === 'queue') return { kind, name: draft.queue }
  // The Ports tab in Windows shows port names with a trailing colon.
  return kind && { kind, path: draft.path.trim().replace(/^(\w+):$/, '$1') }
}

export function printersFrom(draft: PrinterDraft): Omit<Input<'paper', 'setPrinter'>, 'operationId'> {
  const { receiptsOn, printsTickets, printsReceipt, opensDrawer } = draft
  const address = addressOf(draft)
  const printer = address
    ? { address, printsTickets, printsReceipt, opensDrawer, ...widths[draft.width] }
    : null
  if (draft.kind !== 'system') return { printer }
  const [name, paper] = [draft.name, paperFrom(draft)]
  const receipts =
    receiptsOn === 'system'
      ? { name: draft.receiptsName, paper: anyPapers[draft.receiptsPaper] }
      : receiptsOn === 'same' && paper.kind !== 'stock' && { name, paper }
  return {
    printer,
    systemPrinter: { tickets: { name, paper }, ...(receipts && { receipts }), printsTickets, printsReceipt },
  }
}

export function problemsOf(draft: PrinterDraft, system: PrinterSystem): FormProblems {
  const { printer, systemPrinter } = printersFrom(draft)
  const { choose } = systemPrinterText
  return {
    ...(systemPrinter?.tickets.name === '' && { name: choose }),
    ...(systemPrinter && stockProblems(draft)),
    ...(draft.receiptsOn === 'system' && systemPrinter?.receipts?.name === '' && { receiptsName: choose }),
    ...(printer?.address.kind === 'network' && addressProblems(draft)),
    ...(printer?.address.kind === 'device' &&
      !isDevicePath(system, printer.address.path) && { path: systemPrinterText.on[system].wrongPath }),
    ...(printer?.address.kind === 'queue' && printer.address.name === '' && { queue: choose }),
  }
}
