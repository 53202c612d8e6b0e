import type { Settlement as StoredSettlement } from '#shared/drawers/settlement'
import type { Stint } from '#shared/drawers/shift'
import type { Signature } from '#shared/signing/signing'

/** Amounts by name. What one key adds, another must take away again. */
export type AuditTotals = Record<string, number>

/** A shift, closed or not, with the key that holds it. */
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
  /** The number of the audit record that first set a terminal's device. */
  since: Map<string, number>
  /** The receipts and Z reports since then, by the key that their signature has. */
  papers: Map<string, { record: number; hash: string }>
  signatures: (Signature & { key: string; terminalId: string })[]
  lastCounters: Map<string, number>
}

/** What the rules need to know of drawers, shifts and postings. */
export interface DrawerFacts {
  last: { lastShift: number; lastMovement: number; lastZ: number; zHash: string }
  /** The numbers that audit records leave out after a restore. `of` is `lastZ`, say, or a settlement's number. */
  skipped: { of: string; from: number; to: number }[]
  shifts: AuditShift[]
  zReports: ZReport[]
  /** `text` is what its audit record must say, if it has one of its own. `toOrganiser` is like `-500 EUR`. */
  movements: { key: string; number: number; text: string | undefined; toPromoter: string | undefined }[]
  /** The shift that each ledger names, as `markText`; by terminal. */
  trays: Map<string, string>
  /** The running total of each terminal's last posting, by terminal and currency. */
  running: Map<string, number>
  /** The numbers of the audit records with a posting, by shift and terminal. */
  postedIn: Map<number, Map<string, number[]>>
  /** By shift: its postings and movements, less its Z report. */
  shiftSums: Map<number, AuditTotals>
  /** By the order's key: its postings, less its money. `null`: a step of it may lack its posting. */
  orderSums: Map<string, AuditTotals | null>
  /** What the audit trail says of movements, and the hashes of Z reports that it has. */
  movementRecords: { key: string; number: number | undefined; text: string }[]
  closedHashes: Set<string>
  /** In the order of their keys. */
  settlements: AuditSettlement[]
  /** The keys of the audit records that closed a settlement, by its hash. */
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
