import type { Settlement, SettlementLine } from '#shared/drawers/settlement'
import { dayAndYear, timeOfDay } from '../../../ui/dates'
import { named } from '../../../ui/text'

export type SettlementsByEvent = ReadonlyMap<string, Pick<Settlement, 'number'>>

/** A production with its dates in one currency, the earliest first. */
export interface SettlementRun {
  productionId: string
  lines: SettlementLine[]
  /**
   * The dates that are selected when the production is ticked. These are its unsettled dates or, if there are none, the
   * dates of a changed settlement or else of its latest settlement.
   */
  due: string[]
}

/**
 * Groups performances by production. Runs awaiting settlement come first: those needing a supplement, then finished runs,
 * then the rest.
 * @param lines sorted earliest first
 * @param changed the numbers of the settlements that need a supplement
 */
export function runsOf(
  lines: readonly SettlementLine[],
  events: readonly { eventId: string; productionId: string }[],
  settled: SettlementsByEvent,
  now: number,
  changed: ReadonlySet<number>,
): SettlementRun[] {
  const productions = new Map(events.map(event => [event.eventId, event.productionId]))
  const grouped = new Map<string, SettlementLine[]>()
  for (const line of lines) {
    const productionId = productions.get(line.eventId) ?? line.eventId
    grouped.set(productionId, [...(grouped.get(productionId) ?? []), line])
  }
  const numberOf = ({ eventId }: SettlementLine) => settled.get(eventId)?.number ?? Number.POSITIVE_INFINITY
  return [...grouped]
    .map(([productionId, own]) => {
      const numbers = own.map(numberOf)
      const waiting = numbers.filter(number => changed.has(number) || !Number.isFinite(number))
      const latest = Math.max(...(waiting.length > 0 ? waiting : numbers))
      const aheadMs = new Date(own.at(-1)?.starts ?? 0).getTime() - now
      const due = own.filter(line => numberOf(line) === latest).map(line => line.eventId)
      return {
        productionId,
        lines: own,
        due,
        aheadMs,
        rank: changed.has(latest) ? -1 : Number.isFinite(latest) ? 2 : Number(aheadMs > 0),
      }
    })
    .sort((one, other) => one.rank - other.rank || Math.abs(one.aheadMs) - Math.abs(other.aheadMs))
}

/** The key under which entered terms are stored: the production, promoter and settlement of the first selected date. */
export function dealOf(
  [first = '']: readonly string[],
  runs: readonly SettlementRun[],
  settled: SettlementsByEvent,
): string {
  const isFirst = ({ eventId }: SettlementLine) => eventId === first
  const run = runs.find(({ lines }) => lines.some(isFirst))
  return JSON.stringify([run?.productionId, run?.lines.find(isFirst)?.presenter, settled.get(first)?.number])
}

/** Finds a settlement whose guarantee covers other dates of the selected productions. A guarantee must not be paid twice. */
export const guaranteedBeside = <Own extends Pick<Settlement, 'guaranteeMinor'>>(
  chosen: readonly string[],
  runs: readonly SettlementRun[],
  settled: ReadonlyMap<string, Own>,
): Own | undefined =>
  runs
    .filter(({ lines }) => lines.some(({ eventId }) => chosen.includes(eventId)))
    .flatMap(({ lines }) => lines.map(({ eventId }) => settled.get(eventId)))
    .find(settlement => settlement?.guaranteeMinor)

type SettlementDate = Pick<SettlementLine, 'eventId' | 'event' | 'starts'>

/**
 * Describes these dates by naming their productions and the first and last day. If a production's dates have different
 * names, its current name is used, provided that one of the dates has that name. Otherwise the name of its last date is
 * used.
 * @param productionOf looks up the production by event id
 */
export function runInWords(
  lines: readonly SettlementDate[],
  productionOf: ReadonlyMap<string, { name: string }>,
  timeZone: string,
): string {
  const names = new Map<unknown, string>()
  for (const { eventId, event } of lines) {
    const production = productionOf.get(eventId) ?? { name: '' }
    if (names.get(production) !== production.name) names.set(production, named(event))
  }
  const starts = lines.flatMap(line => line.starts ?? []).sort()
  // Add the time for a single date, since there may be a matinée on the same day.
  const whenOf = (start: string) =>
    dayAndYear(start, timeZone) + (starts.length === 1 ? ` ${timeOfDay(start, timeZone)}` : '')
  const days = [...starts.slice(0, 1), ...starts.slice(-1)].map(whenOf)
  return [...new Set(names.values()), [...new Set(days)].join(' – ')].filter(Boolean).join(', ')
}

export const promotersOf = (lines: readonly SettlementLine[]) => [
  ...new Set(lines.flatMap(line => line.presenter || [])),
]
