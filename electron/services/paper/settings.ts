import type { SessionUser } from '#shared/contract/session'
import type { PrinterSettings } from '#shared/domain/printer'
import { keyspace } from '../../keyspace'
import { editTill } from '../till-record'
import type { Uses } from '../uses'

/** A terminal's printer, as its permanent record has it. */
export interface Settings {
  /** The key of that record. */
  readonly key: string
  readonly current: PrinterSettings | undefined
  /** `null`: nothing is printed here any more. @throws Refusal `EDITED_MEANWHILE` */
  set(by: SessionUser, step: { operationId: string; printer: PrinterSettings | null }): Promise<void>
}

export async function createSettings(options: Uses<'connection' | 'terminalId' | 'book'>): Promise<Settings> {
  const { connection, terminalId } = options
  const key = keyspace.terminal.key(terminalId)
  const kv = await connection.get(key)
  if (!kv) throw new Error(`terminal ${terminalId} is not enrolled`)
  let current = keyspace.terminal.edit(kv).printer
  return {
    key,
    get current() {
      return current
    },
    async set(by, { operationId, printer }) {
      const till = await editTill(options, by, { operationId, terminalId }, till => ({
        value: { ...till, printer: printer ?? undefined },
        action: 'printer-set',
        detail: { printer },
      }))
      current = till.printer
    },
  }
}
