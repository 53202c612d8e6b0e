/** A seat's description: its name, its type, and its holder or price. */
export interface SeatWords {
  title: string
  state: string
  /** The seat is blocked for a lost sale, so not even a manager can release it. */
  isLocked?: boolean
  /** The till's name as it appears in `state`, so that it can be emphasized. */
  till?: string
  note?: string
}

/** Joins the words into one string for a screen reader. */
export function spoken({ title, state, note }: SeatWords): string {
  return [title, note, state].filter(Boolean).join(', ')
}
