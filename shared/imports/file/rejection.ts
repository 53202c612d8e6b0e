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

/** Thrown by a reader for a row that cannot be imported. */
export class Rejection {
  line = 0
  /** Whatever could be read from a ticket row. `owner` is the order number, or the buyer if the row has no number. */
  sale?: { performance: string; tickets: number; minor: number; currency: string; owner?: string | undefined }
  /** The row's buyer, and the other holder of its place or barcode. */
  buyers?: [own: string, other: string]
  constructor(
    readonly reason: ImportRejectionReason,
    readonly value = '',
  ) {}
}
