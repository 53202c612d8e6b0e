/** Whether these seats are consecutive in one row. A plan numbers its seats row by row. */
export function areSideBySide(plan: { row: ArrayLike<number> }, seats: readonly number[]): boolean {
  const [first, last] = [Math.min(...seats), Math.max(...seats)]
  return seats.length < 2 || (plan.row[first] === plan.row[last] && last - first === seats.length - 1)
}
