import type { Exercise } from '#shared/training/exercises'
import type { TrainingSheet } from '#shared/training/sheet'

/** A trainee's progress through the exercise sheet. */
export interface Lesson {
  sheet: TrainingSheet
  /** The row that is shown. */
  at: number
  /** The value of the sheet's `tries` when the current row was selected. Earlier attempts do not count for this row. */
  since: number
  /** The exercise completed by the latest attempt. */
  justDone?: Exercise | undefined
}

/** Applies an updated sheet. If the current exercise has been completed, advances to the next open one. */
export function withSheet(before: Lesson | undefined, sheet: TrainingSheet): Lesson {
  const { rows, tries } = sheet
  if (before?.sheet.tries === tries) return before
  const justDone = before && rows.find((row, n) => row.isDone && !before.sheet.rows[n]?.isDone)?.exercise
  if (before && !(justDone && rows[before.at]?.isDone)) return { ...before, sheet, justDone }
  const from = before?.at ?? 0
  const open = rows.flatMap((row, n) => (row.isDone ? [] : n))
  return { sheet, at: open.find(n => n >= from) ?? open[0] ?? from, since: tries, justDone }
}

/** Shows another row, wrapping around at either end. */
export function turnedTo({ sheet }: Lesson, at: number): Lesson {
  return { sheet, at: (at + sheet.rows.length) % sheet.rows.length, since: sheet.tries }
}

export const missOf = ({ sheet, at, since }: Lesson) =>
  sheet.tries > since ? sheet.rows[at]?.miss : undefined
