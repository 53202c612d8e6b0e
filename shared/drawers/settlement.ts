import { z } from 'zod'
import { id, nameId } from '../base/ids'
import { amountMinor, currency } from '../base/money'
import { instant } from '../events/event'
import { columnsOf } from '../reports/reports'
import type { ReportValue } from '../reports/value'
import type { LastNumbers } from './last-numbers'

const figure = z.number().int()
const figures = ['tickets', 'gross', 'fees', 'tax', 'net'] as const

/** An event's row of the report `statement`. On a supplement, its figures are what has changed. */
const line = z.looseObject({
  eventId: id,
  event: z.string(),
  starts: z.string().nullable(),
  presenter: z.string().nullable(),
  tickets: figure,
  gross: figure,
  fees: figure,
  tax: figure,
  net: figure,
})
export type Line = z.infer<typeof line>

/** What was agreed. A supplement has the share of its settlement, and only costs that are new. */
export const terms = z.object({
  shareBasisPoints: z.number().int().min(0).max(10_000),
  costsMinor: amountMinor,
  costsFor: z.string().max(160),
})
export type Terms = z.infer<typeof terms>

/** A settlement or supplement before it is closed. */
export const draft = terms.extend({
  number: z.number().int().min(1),
  /** 0 for the settlement itself. */
  supplement: z.number().int().min(0),
  currency,
  lines: z.array(line),
  netMinor: figure,
  shareMinor: figure,
  /** Below zero, the organiser owes the house. */
  dueMinor: figure,
})
export type Draft = z.infer<typeof draft>

export const paidBy = z.enum(['cash', 'transfer'])

/** A closed settlement with an organiser, or a supplement to one. It never changes. */
export const settlement = z.looseObject({
  ...draft.shape,
  paidBy,
  /** The number of the safe's movement, if cash changed hands. */
  movement: z.number().int().optional(),
  /** The figures are those of the orders at this revision. */
  revision: z.number().int(),
  house: z.string(),
  at: instant,
  by: nameId,
  terminalId: id,
  version: z.string().optional(),
  hash: z.string(),
})
export type Settlement = z.infer<typeof settlement>

const columns = columnsOf('statement')
export const lineOf = (row: readonly ReportValue[]) =>
  Object.fromEntries(columns.map(({ key, at }) => [key, row[at] ?? null])) as Line
export const rowOf = (of: Line) => columns.map(({ key }) => of[key] as ReportValue)

const sumOf = <Name extends string>(all: readonly Record<Name, number>[], name: Name) =>
  all.reduce((sum, own) => sum + own[name], 0)

/** The events to settle, and the statement of all events as it is now. */
export interface Choice {
  eventIds: readonly string[]
  currency: string
  now: readonly Line[]
  /** After a restore, these are beyond the numbers of what is stored. */
  last?: LastNumbers | undefined
}

/**
 * What closing would store: a new settlement, or a supplement to the one that has these events.
 * @param closed everything that the house has closed, in the order of its numbers
 * @returns undefined unless the events are all unsettled, or all of one settlement
 */
export function draftOf(closed: readonly Settlement[], choice: Choice, agreed: Terms): Draft | undefined {
  const { eventIds, currency, now, last } = choice
  const settlementOf = (eventId: string) =>
    closed.find(own => own.currency === currency && own.lines.some(has => has.eventId === eventId))
  const [first, ...others] = new Set(eventIds.map(settlementOf))
  if (others.length > 0) return undefined
  const before = closed.filter(({ number }) => number === first?.number)
  const lines = first
    ? changesSince(first, before, now)
    : now.filter(({ eventId }) => eventIds.includes(eventId))
  const { shareBasisPoints } = first ?? agreed
  const netMinor = sumOf(lines, 'net')
  // The share of the whole is rounded once, so that supplements gather no cents.
  const wholeShareMinor = Math.round(((sumOf(before, 'netMinor') + netMinor) * shareBasisPoints) / 10_000)
  const shareMinor = wholeShareMinor - sumOf(before, 'shareMinor')
  return {
    number: first?.number ?? after(closed.at(-1)?.number, last?.lastSettlement),
    supplement: first ? after(before.at(-1)?.supplement, last?.lastSupplements?.[first.number]) : 0,
    currency,
    lines,
    shareBasisPoints,
    costsMinor: agreed.costsMinor,
    costsFor: agreed.costsFor,
    netMinor,
    shareMinor,
    dueMinor: shareMinor - agreed.costsMinor,
  }
}

const after = (stored = 0, given = 0) => Math.max(stored, given) + 1

/** How the books name a settlement's paper: `#3`, and `#3.1` for its first supplement. */
export const markOfPaper = ({ number, supplement }: Pick<Draft, 'number' | 'supplement'>) =>
  supplement > 0 ? `#${number}.${supplement}` : `#${number}`

/** Whether a draft has anything to settle. */
export const hasNews = ({ supplement, lines, costsMinor }: Draft) =>
  lines.length > 0 || (supplement > 0 && costsMinor > 0)

function changesSince(first: Settlement, before: readonly Settlement[], now: readonly Line[]): Line[] {
  return first.lines.flatMap(original => {
    const isOfEvent = ({ eventId }: Line) => eventId === original.eventId
    const settled = before.flatMap(({ lines }) => lines.filter(isOfEvent))
    const current = now.find(isOfEvent)
    const change = { ...(current ?? original) }
    for (const name of figures) change[name] = (current?.[name] ?? 0) - sumOf(settled, name)
    return figures.some(name => change[name] !== 0) ? [change] : []
  })
}
