import type { Exercise } from '#shared/training/exercises'
import type { TrainingSheet } from '#shared/training/sheet'

/** Where a trainee stands on the sheet. */
export interface Lesson {
  sheet: TrainingSheet
  /** The row that is shown. */
  at: number
  /** The sheet's `tries` when that row was chosen. Earlier tries were not meant for it. */
  since: number
  /** What the latest try got right. */
  justDone?: Exercise | undefined
}

/** After a new sheet: when the shown exercise was ticked off, the next open one is shown. */
export function withSheet(before: Lesson | undefined, sheet: TrainingSheet): Lesson {
  const { rows, tries } = sheet
  if (before?.sheet.tries === tries) return before
  const justDone = before && rows.find((row, n) => row.isDone && !before.sheet.rows[n]?.isDone)?.exercise
  if (before && !(justDone && rows[before.at]?.isDone)) return { ...before, sheet, justDone }
  const from = before?.at ?? 0
  const open = rows.flatMap((row, n) => (row.isDone ? [] : n))
  return { sheet, at: open.find(n => n >= from) ?? open[0] ?? from, since: tries, justDone }
}

/** Shows another row. Beyond either end, the sheet begins again at the other. */
export function turnedTo({ sheet }: Lesson, at: number): Lesson {
  return { sheet, at: (at + sheet.rows.length) % sheet.rows.length, since: sheet.tries }
}

export const missOf = ({ sheet, at, since }: Lesson) =>
  sheet.tries > since ? sheet.rows[at]?.miss : undefined
