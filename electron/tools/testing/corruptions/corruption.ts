import type { Connection, Op } from '../../../cluster/etcd/model'
import { smallVenue } from '../venue'
import type { Business } from './business'

/** The writes to apply to a copy of the fixture, and the rule and keys of every violation they cause. */
export interface Corruption {
  plant: Op[] | ((copy: { connection: Connection; leaseId: string }) => Promise<Op[]>)
  found: string[]
}

/** A corruption with a descriptive name. */
export type NamedCorruption<Of = Business> = [what: string, corrupt: (business: Of) => Corruption]

export const { adultMinor } = smallVenue.hall

const sixDigits = (slot: number) => String(slot).padStart(6, '0')
export const seatKey = (slot: number) => `claim:recital:hall:${sixDigits(slot)}`
export const floorKey = (slot: number) => `claim:recital:floor:${sixDigits(slot)}`
/** The till's audit records: 1, 2 and 3 belong to its three sales. */
export const recordKey = (n: number) => `audit:T01:${String(n).padStart(10, '0')}`
/** The key of the till's sequences, which stand at three orders, three receipts and three audit records. */
export const sequencesKey = 'ledger:T01'
export const orderIdOf = (orderKey: string) => orderKey.slice('order:'.length)

/** An extra violation that the audit reports when the sequences were changed but the last audit record was not. */
export const apart = `number-record ${sequencesKey} ${recordKey(3)}`
/** An extra violation that the audit reports when an order's number was issued by another order's record, or by none. */
export const notFound = (orderKey: string, record?: string) =>
  ['number-record', orderKey, record].filter(Boolean).join(' ')
