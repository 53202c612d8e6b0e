import { z } from 'zod'
import type { Order } from '../orders/order'
import { type Exercise, exercises, judge, misses } from './exercises'

/** One trainee's exercises. `miss` is what was wrong with the latest attempt, assuming that it was aimed at this exercise. */
export const sheet = z.looseObject({
  tries: z.number(),
  rows: z.array(
    z.looseObject({ exercise: z.enum(exercises), isDone: z.boolean(), miss: z.enum(misses).optional() }),
  ),
})
export type TrainingSheet = z.infer<typeof sheet>

export const emptySheet = (offered: readonly Exercise[]): TrainingSheet => ({
  tries: 0,
  rows: offered.map(exercise => ({ exercise, isDone: false })),
})

/** Ticks off the exercises that the order completes. If it completes any, it does not count as a miss for the others. */
export function afterOrder(before: TrainingSheet, order: Order): TrainingSheet {
  const right = before.rows.filter(row => !row.isDone && judge(row.exercise, order) === 'right')
  if (right.length > 0)
    return ticked(
      before,
      right.map(row => row.exercise),
    )
  const rows = before.rows.map(({ exercise, isDone }) => {
    const verdict = isDone ? undefined : judge(exercise, order)
    return { exercise, isDone, ...(verdict && verdict !== 'right' && { miss: verdict }) }
  })
  return { tries: before.tries + 1, rows }
}

export const ticked = ({ tries, rows }: TrainingSheet, done: readonly Exercise[]): TrainingSheet => ({
  tries: tries + 1,
  rows: rows.map(({ exercise, isDone }) => ({ exercise, isDone: isDone || done.includes(exercise) })),
})
