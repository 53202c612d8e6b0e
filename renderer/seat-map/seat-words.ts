/** A seat in words: which one, what it is, and who has it or what it costs. */
export interface SeatWords {
  title: string
  state: string
  /** It is kept for a lost sale, so not even a manager can free it. */
  isLocked?: boolean
  /** The till's name within `state`, to be emphasized. */
  till?: string
  note?: string
}

/** Joins the words into one string for a screen reader. */
export function spoken({ title, state, note }: SeatWords): string {
  return [title, note, state].filter(Boolean).join(', ')
}
