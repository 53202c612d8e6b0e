import type { HistoryPoint } from '#shared/cluster/contract'
import { slotMs } from '#shared/cluster/history'

const periodCount = 60

/** One column of a chart. It has no points if the till was not running. */
export interface Period {
  id: number
  startMs: number
  points: HistoryPoint[]
  writeMs: number | undefined
  sales: number
  newLeaders: string[]
  isOutage: boolean
}

/** Divides the last `minutes` into sixty periods, oldest first. */
export function periodsOf(history: readonly HistoryPoint[], minutes: number): Period[] {
  const last = history.at(-1)
  if (!last) return []
  const slots = (minutes * 60_000) / periodCount / slotMs
  return Array.from({ length: periodCount }, (_, index) => {
    const id = Math.floor(last.slot / slots) + 1 - periodCount + index
    const points = history.filter(({ slot }) => Math.floor(slot / slots) === id)
    return {
      id,
      startMs: Date.parse(last.at) + (id * slots - last.slot) * slotMs,
      points,
      writeMs: highest(points.map(({ writeMs }) => writeMs)),
      sales: points.reduce((sum, { sales }) => sum + sales, 0),
      newLeaders: points.flatMap(({ newLeader }) => newLeader ?? []),
      isOutage: points.some(({ isOutage }) => isOutage),
    }
  })
}

/** Undefined if no value is known. */
export function highest(values: readonly (number | undefined)[]): number | undefined {
  const known = values.filter(value => value !== undefined)
  return known.length > 0 ? Math.max(...known) : undefined
}

/** The top of an axis: 1, 2 or 5 times a power of ten. */
export function axisTop(values: readonly (number | undefined)[]): number {
  const most = Math.max(2, highest(values) ?? 0)
  const power = 10 ** Math.floor(Math.log10(most))
  return power * ([1, 2, 5].find(step => step * power >= most) ?? 10)
}
