/** Whether these seats of a plan, which numbers them row by row, follow each other in one row. */
export function areSideBySide(plan: { row: ArrayLike<number> }, seats: readonly number[]): boolean {
  const [first, last] = [Math.min(...seats), Math.max(...seats)]
  return seats.length < 2 || (plan.row[first] === plan.row[last] && last - first === seats.length - 1)
}
