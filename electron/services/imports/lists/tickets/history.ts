import { depositedMinor } from '#shared/orders/deposits'
import type { FileChange, OldTicket } from '#shared/orders/old-ticket'
import type { Order } from '#shared/orders/order'
import { isSamePlace } from '#shared/orders/order-rules'
import { sum } from '#shared/orders/worth'

const changesAtMost = 20

function seatOf({ lines }: Order, ticket: OldTicket) {
  const {
    areaName = '',
    placeLabel = '',
    eventName = '',
    eventStart = '',
  } = lines.find(line => isSamePlace(line, ticket)) ?? {}
  return { areaName, placeLabel, eventName, eventStart }
}

/** An imported order's new state, with the file's changes added to its history. Each ticket keeps its position. */
export function withChangeNoted(before: Order, after: Order, at: string): Order {
  const { elsewhere } = after
  const pairs = (elsewhere?.tickets ?? []).flatMap((now, n) =>
    now.isCancelled ? [] : { now, had: before.elsewhere?.tickets[n] },
  )
  // A reinstated ticket appears in the history as if it had never been cancelled.
  const added = pairs.filter(({ had }) => !had || (had.isCancelled && !had.cancelled))
  const kept = pairs.flatMap(({ now, had }) => (had && !had.isCancelled ? { now, had } : []))
  // Tickets that only swap seats within the order have not moved.
  const gained = kept.flatMap(({ now }) => (before.lines.some(line => isSamePlace(line, now)) ? [] : now))
  const left = kept.flatMap(({ had }) => (kept.some(({ now }) => isSamePlace(had, now)) ? [] : had))
  const flags = {
    buyer: before.buyer !== after.buyer,
    barcode: kept.some(({ now, had }) => had.code && had.code !== now.code),
    paid: before.status === 'reserved' && after.status === 'sold',
    unpaid: before.status === 'sold' && after.status === 'reserved',
  }
  const depositMinor = before.status === after.status ? depositedMinor(after) - depositedMinor(before) : 0
  const change: FileChange = {
    at,
    moved: gained.flatMap((now, n) =>
      left[n] ? { from: seatOf(before, left[n]), to: seatOf(after, now) } : [],
    ),
    added: added.length,
    moreMinor:
      sum(added.map(({ now }) => now.priceMinor)) +
      sum(kept.map(({ now, had }) => now.priceMinor - had.priceMinor)),
    ...(depositMinor !== 0 && { depositMinor }),
    also: (Object.keys(flags) as (keyof typeof flags)[]).filter(flag => flags[flag]),
  }
  if (
    !elsewhere ||
    (change.moved.length + change.added + change.also.length === 0 &&
      change.moreMinor === 0 &&
      depositMinor === 0)
  )
    return after
  return {
    ...after,
    elsewhere: { ...elsewhere, changes: [...(elsewhere.changes ?? []), change].slice(-changesAtMost) },
  }
}
