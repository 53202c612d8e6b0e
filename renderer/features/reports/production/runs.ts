import { pathOf } from '../pages'
import { addressOf, type ReportSelection } from '../rules/asked'
import type { ReportRow } from '../rules/table'

/** The dates of a production that are priced in one currency. */
export interface ProductionRun {
  productionId: string
  name: string
  type: string
  currency: string
  firstNight: string
  lastNight: string
  sold: number
  /** The capacity of its largest date. */
  capacity: number
}

/** @param rows the rows of the `runs` report, latest first */
export const runsOf = (rows: readonly ReportRow[]): ProductionRun[] =>
  rows.map(([productionId, name, type, currency, firstNight, lastNight, sold, capacity]) => ({
    productionId: String(productionId),
    name: String(name),
    type: String(type),
    currency: String(currency),
    firstNight: String(firstNight),
    lastNight: String(lastNight),
    sold: Number(sold),
    capacity: Number(capacity),
  }))

const bestSelling = (runs: readonly ProductionRun[]) =>
  runs.toSorted((one, other) => other.sold - one.sold)[0]

/** A production's run in this currency, falling back to its best-selling run. */
export function runOf(runs: readonly ProductionRun[], productionId: string, currency: string | undefined) {
  const own = runs.filter(run => run.productionId === productionId)
  return own.find(run => run.currency === currency) ?? bestSelling(own)
}

/** The default run: the best-selling run that has not ended or, failing that, the latest run with any sales. */
export function usualRun(runs: readonly ProductionRun[], today: string): ProductionRun | undefined {
  const selling = runs.filter(({ sold }) => sold > 0)
  return bestSelling(selling.filter(({ lastNight }) => lastNight >= today)) ?? selling[0] ?? runs[0]
}

/** The runs that a run can be compared with. */
export const runsBefore = (
  runs: readonly ProductionRun[],
  { productionId, firstNight }: ProductionRun,
): ProductionRun[] =>
  runs.filter(run => run.sold > 0 && run.firstNight <= firstNight && run.productionId !== productionId)

/**
 * Finds the most similar earlier run, preferring the latest. It must have the same name or type as this run. Each
 * criterion narrows down the candidates, but is skipped if it would eliminate them all.
 */
export function mostAlike(
  earlier: readonly ProductionRun[],
  run: ProductionRun,
  today: string,
): ProductionRun | undefined {
  const likenesses: ((other: ProductionRun) => boolean)[] = [
    other => other.currency === run.currency,
    other => other.name === run.name,
    other => other.type === run.type,
    other => other.lastNight < today,
    other => other.capacity <= 2 * run.capacity && run.capacity <= 2 * other.capacity,
  ]
  const akin = earlier.filter(({ name, type }) => name === run.name || type === run.type)
  return likenesses.reduce((left, is) => (left.some(is) ? left.filter(is) : left), akin)[0]
}

/** The URL of the orders behind one of a run's figures. */
export const ordersOf = ({ productionId, currency }: ProductionRun, narrowed: ReportSelection): string =>
  addressOf(pathOf('orders'), { period: 'everything', productionId, currency, ...narrowed })
