import type { Input } from '#shared/contract/service'
import { fromStoredPrinter, toStoredPrinter } from '#shared/paper/printer'
import { hasReceiptPrinter, type TillPrinters } from '#shared/paper/till-printers'
import type { SessionUser } from '#shared/users/session-contract'
import { keyspace, type StoredTerminal } from '../../data/keyspace'
import { editTill } from '../../terminal/till-record'
import type { Uses } from '../../terminal/uses'

/** A till's printers, and its automatic printing options. */
export interface PrintSettings extends TillPrinters {
  printsTickets: boolean
  printsReceipt: boolean
  opensDrawer: boolean
}

/** A terminal's printer settings, from its permanent record. */
export interface PrintSettingsStore {
  /** The key of the terminal's permanent record. */
  readonly key: string
  /** Undefined if this terminal does not print. */
  readonly current: PrintSettings | undefined
  /** Replaces all the terminal's printers. @throws Refusal `EDITED_MEANWHILE` */
  set(by: SessionUser, step: Input<'paper', 'setPrinter'>): Promise<void>
}

function printingOf({ printer: stored, systemPrinter }: StoredTerminal): PrintSettings | undefined {
  const printer = stored && fromStoredPrinter(stored)
  const own = systemPrinter ?? printer
  return (
    own && {
      printer,
      systemPrinter,
      printsTickets: own.printsTickets,
      printsReceipt: own.printsReceipt && hasReceiptPrinter({ printer, systemPrinter }),
      opensDrawer: printer?.opensDrawer ?? false,
    }
  )
}

export async function createSettings(
  options: Uses<'connection' | 'terminalId' | 'auditLog'>,
): Promise<PrintSettingsStore> {
  const { connection, terminalId } = options
  const key = keyspace.terminal.key(terminalId)
  const kv = await connection.get(key)
  if (!kv) throw new Error(`terminal ${terminalId} is not enrolled`)
  let current = printingOf(keyspace.terminal.edit(kv))
  return {
    key,
    get current() {
      return current
    },
    async set(by, { operationId, printer: wanted, systemPrinter }) {
      const printer = wanted && toStoredPrinter(wanted)
      const till = await editTill(options, by, { operationId, terminalId }, till => ({
        value: { ...till, printer: printer ?? undefined, systemPrinter },
        action: 'printer-set',
        detail: { printer, ...(systemPrinter && { systemPrinter }) },
      }))
      current = printingOf(till)
    },
  }
}
