import type { Connection, Op } from '../../../cluster/etcd/model'
import { smallVenue } from '../venue'
import type { Business } from './business'

/** The writes to plant in a copy of the business, and every violation that they cause: its rule and its keys. */
export interface Corruption {
  plant: Op[] | ((copy: { connection: Connection; leaseId: string }) => Promise<Op[]>)
  found: string[]
}

/** Something that goes wrong, by name. */
export type NamedCorruption<Of = Business> = [what: string, corrupt: (business: Of) => Corruption]

export const { adultMinor } = smallVenue.hall

const sixDigits = (slot: number) => String(slot).padStart(6, '0')
export const seatKey = (slot: number) => `claim:recital:hall:${sixDigits(slot)}`
export const floorKey = (slot: number) => `claim:recital:floor:${sixDigits(slot)}`
/** The till's audit records: 1, 2 and 3 belong to its three sales. */
export const recordKey = (n: number) => `audit:T01:${String(n).padStart(10, '0')}`
/** The till's ledger: three orders, three receipts, three records. */
export const sequencesKey = 'ledger:T01'
export const orderIdOf = (orderKey: string) => orderKey.slice('order:'.length)

/** The audit also reports this when the ledger was changed and its last record was not. */
export const apart = `number-record ${sequencesKey} ${recordKey(3)}`
/** The audit also reports this when an order's number was issued by no record, or by another order's record. */
export const notFound = (orderKey: string, record?: string) =>
  ['number-record', orderKey, record].filter(Boolean).join(' ')
