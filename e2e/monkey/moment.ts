import type { Books } from './books'
import type { Desk } from './desk'
import type { Glance } from './glance'
import type { Press } from './press'

/** A till at one moment: its screen, the desk derived from it, and the cluster's data. */
export interface Moment {
  address: string
  glance: Glance
  desk: Desk
  books: Books
}

export interface Judged {
  before: Moment
  now: Moment
  /** The presses between `before` and `now`. */
  presses: readonly Press[]
  /** The desk that the screen promised for these presses; undefined if it cannot be predicted. */
  promised: Desk | undefined
  /** A node died recently, so the till may report cluster trouble. */
  isShaken: boolean
}
