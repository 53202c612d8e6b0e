import { localAt } from '#shared/base/local-time'
import { type ImportEntry, halfDayMs } from '#shared/imports/entries'
import { noteAtMost } from './order'
import type { KnownOrder } from './orders'

/* What a later file may say of an order, beside its tickets and its buyer. */

/** When a file says that an order was sold. Undefined if it does not, or names a day to come. */
export function soldAt({ order, at = order.at }: ImportEntry<'tickets'>, nowMs: number): string | undefined {
  const saidMs = Date.parse(at ?? '')
  return saidMs < nowMs + halfDayMs ? new Date(Math.min(saidMs, nowMs)).toISOString() : undefined
}

/** Gives an order that only files have made the day of sale that this one says. @returns whether it had another */
function redate(order: KnownOrder, entry: ImportEntry<'tickets'>, nowMs: number): boolean {
  const at = soldAt(entry, nowMs)
  if (!at || entry.at || !order.isOpen || Math.abs(Date.parse(at) - Date.parse(order.at)) <= halfDayMs)
    return false
  order.at = at
  return true
}

/** An order counts on one day, so a ticket that was sold on another does not join it. */
export function isOfItsDay(order: KnownOrder, entry: ImportEntry<'tickets'>, nowMs: number, timeZone: string): boolean {
  const at = entry.state === 'paid' && !entry.season ? soldAt(entry, nowMs) : undefined
  const [one, other] = [at ?? order.at, order.at].map(time => localAt(Date.parse(time), timeZone).slice(0, 10))
  return one === other
}

/** No file deletes from a note, because the venue may have written it. @returns whether the note has got more */
function addToNote(order: KnownOrder, { order: { notes = '' } }: ImportEntry<'tickets'>): boolean {
  const had = order.note ?? ''
  const note = [had, ...notes.split(' · ').filter(part => !had.includes(part))].filter(Boolean).join(' · ')
  if (!order.isOpen || note === had || note.length > noteAtMost) return false
  order.note = note
  return true
}

/** @returns whether the row says anything new of the order */
export const amend = (order: KnownOrder, entry: ImportEntry<'tickets'>, nowMs: number): boolean =>
  [redate(order, entry, nowMs), addToNote(order, entry)].includes(true)
