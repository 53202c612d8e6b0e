import { nameId } from '#shared/base/ids'
import type { KnownCode } from '#shared/codes/contract'
import type { Connection } from '../../cluster/etcd/model'
import { keyspace } from '../../data/keyspace'
import { ordersWithOldCode } from '../orders'
import { storedCode } from './stored-code'

export interface RecogniseOptions {
  connection: Connection
  /** Whether the text is a ticket code, exactly as signed by one of the venue's terminals. */
  isSigned(text: string): boolean
  /** Whether a restore has locked a code. The card itself may be missing from the cluster. */
  isLocked?(kind: 'gift' | 'voucher', code: string): boolean
}

/** Returns the first interpretation of a scan that matches one of this venue's tickets, gift cards or vouchers. */
export async function recognise(
  { connection, isSigned, isLocked }: RecogniseOptions,
  readings: readonly string[],
): Promise<KnownCode | undefined> {
  const isOldTicket = async (reading: string) => (await ordersWithOldCode(connection, reading)).length > 0
  const ticket = readings.find(isSigned)
  if (ticket !== undefined) return { kind: 'ticket', reading: ticket, code: ticket }
  for (const reading of readings.filter(text => nameId.safeParse(text).success))
    for (const kind of ['gift', 'voucher'] as const) {
      const code = await storedCode(connection, keyspace[kind], reading)
      if (isLocked?.(kind, code) || (await connection.get(keyspace[kind].key(code))))
        return { kind, reading, code, ...((await isOldTicket(reading)) && { isTicketToo: true }) }
    }
  for (const reading of readings)
    if (await isOldTicket(reading)) return { kind: 'ticket', reading, code: reading }
  return undefined
}
