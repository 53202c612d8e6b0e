import type { Settlement as StoredSettlement } from '#shared/drawers/settlement'
import type { Stint } from '#shared/drawers/shift'
import type { Signature } from '#shared/signing/signing'

/** Amounts keyed by name. Any amount that one etcd key adds must be cancelled out by another key. */
export type AuditTotals = Record<string, number>

/** An open or closed shift, with the key that stores it. */
interface AuditShift {
  key: string
  number: number
  drawer: number
  day: string
  isOpen: boolean
  stints: readonly Stint[]
}

interface ZReport {
  key: string
  z: number
  shift: number
  hash: string
  previousHash: string
}

interface AuditSettlement {
  key: string
  value: StoredSettlement
  isSealed: boolean
}

interface SigningFacts {
  /** The number of the audit record that first configured a terminal's signing device. */
  since: Map<string, number>
  /** The receipts and Z reports issued since the device was configured, indexed by their signature's key. */
  papers: Map<string, { record: number; hash: string }>
  signatures: (Signature & { key: string; terminalId: string })[]
  lastCounters: Map<string, number>
}

/** The facts that the rules need about drawers, shifts and postings. */
export interface DrawerFacts {
  last: { lastShift: number; lastMovement: number; lastZ: number; zHash: string }
  /**
   * The numbers that were skipped after a restore, according to the audit records. `of` names the sequence, such as
   * `lastZ` or a settlement's number.
   */
  skipped: { of: string; from: number; to: number }[]
  shifts: AuditShift[]
  zReports: ZReport[]
  /** `text` is the expected content of the movement's own audit record, if there is one. `toPromoter` has the form `-500 EUR`. */
  movements: { key: string; number: number; text: string | undefined; toPromoter: string | undefined }[]
  /** The shift in each terminal's `ledger:` key, formatted by `markText` and indexed by terminal. */
  trays: Map<string, string>
  /** The running total in each terminal's last posting, and its cancelled part, keyed by terminal and currency. */
  running: Map<string, number>
  /** The numbers of the audit records that have a posting, keyed by shift and terminal. */
  postedIn: Map<number, Map<string, number[]>>
  /** For each shift, the sum of its postings and movements minus the amounts in its Z report. */
  shiftSums: Map<number, AuditTotals>
  /** For each order key, the sum of the postings minus the order's own amounts. `null` if a step might lack a posting. */
  orderSums: Map<string, AuditTotals | null>
  /** The movements and the Z report hashes that appear in the audit trail. */
  movementRecords: { key: string; number: number | undefined; text: string }[]
  closedHashes: Set<string>
  /** In key order. */
  settlements: AuditSettlement[]
  /** The key of the audit record that closed each settlement, indexed by settlement hash. */
  settlementRecords: Map<string, string>
  signing: SigningFacts
}

export const noDrawerFacts = (): DrawerFacts => ({
  last: { lastShift: 0, lastMovement: 0, lastZ: 0, zHash: '' },
  skipped: [],
  shifts: [],
  zReports: [],
  movements: [],
  trays: new Map(),
  running: new Map(),
  postedIn: new Map(),
  shiftSums: new Map(),
  orderSums: new Map(),
  movementRecords: [],
  closedHashes: new Set(),
  settlements: [],
  settlementRecords: new Map(),
  signing: { since: new Map(), papers: new Map(), signatures: [], lastCounters: new Map() },
})

export const markText = ({ number, drawer, day }: Pick<AuditShift, 'number' | 'drawer' | 'day'>) =>
  `shift ${number} of drawer ${drawer} on ${day}`
