import type { RefusedEntry } from '../contract'

export type ImportRejectionReason =
  | 'cut'
  | 'more-cells'
  | 'no-name'
  | 'no-code'
  | 'no-time'
  | 'date'
  | 'no-year'
  | 'weekday'
  | 'part-cancelled'
  | 'future'
  | 'run'
  | 'time-order'
  | 'no-issue'
  | 'several-codes'
  | 'no-balance'
  | 'left'
  | 'only-for'
  | 'sum'
  | 'minus'
  | 'no-discount'
  | 'other-time'
  | 'skipped-time'
  | 'percent'
  | 'number'
  | 'yes-no'
  | 'spoiled'
  | 'seat-date'
  | 'other-values'
  | 'unfit'
  | 'no-performance'
  | 'which-date'
  | 'no-seat'
  | 'unclear-seats'
  | 'how-many'
  | 'counts'
  | 'seat-count'
  | 'unbalanced'
  | 'only-deposit'
  | 'order-discount'
  | RefusedEntry['reason']

/** A row that cannot come in. A reader throws it. */
export class Rejection {
  line = 0
  /** For a row of tickets, as far as it could be read. `owner` is its order's number, or else its buyer. */
  sale?: { performance: string; tickets: number; minor: number; currency: string; owner?: string | undefined }
  /** Its buyer, and whoever else has its place or barcode. */
  buyers?: [own: string, other: string]
  constructor(
    readonly reason: ImportRejectionReason,
    readonly value = '',
  ) {}
}
