import { labelLength } from '../../plan'
import { distance } from '../../seating-blocks'
import { type DraftSeat, groupsOf, type PlanDraft } from '../draft'
import type { Reading } from '../reading'

/** Rejects seats whose names would not fit on a ticket. Truncating them could create duplicates. */
export function rejectLongNames(draft: PlanDraft, reading: Reading): void {
  draft.seats = draft.seats.filter(({ section, row, label, zone = '', level = '', line }) => {
    const limits = [
      [section, 76],
      [row, labelLength],
      [label, labelLength],
      [zone, 60],
      [level, 40],
    ] as const
    const long = limits.find(([text, most]) => text.length > most)
    if (long) reading.reject('too-long', long[0], line)
    return !long
  })
}

export function leaveOut(draft: PlanDraft, seats: readonly DraftSeat[], reading: Reading): void {
  const unwanted = new Set(seats)
  for (const seat of seats) reading.reject('left-out', reading.seatName(seat), seat.line)
  draft.seats = draft.seats.filter(seat => !unwanted.has(seat))
}

/** Treats a repeated label as the same seat, unless the file shows two distinct seats. The user must then name them. */
export function settleDoubles(draft: PlanDraft, reading: Reading): void {
  const doubles = groupsOf(draft.seats, seat =>
    `${seat.section}\n${seat.row}\n${seat.label}`.toLowerCase(),
  ).flatMap(([first, ...later]) => later.map((seat, n) => ({ seat, n, isSame: distance(first, seat) === 0 })))
  const twice = doubles.flatMap(({ seat, isSame }) => (isSame ? seat : []))
  if (reading.ask('twice', twice.map(reading.seatName)) === 'once') leaveOut(draft, twice, reading)
  const others = doubles.filter(({ isSame }) => !isSame)
  const seats = others.map(({ seat }) => seat)
  const answer = reading.ask('same-label', seats.map(reading.seatName))
  if (answer === 'once') leaveOut(draft, seats, reading)
  if (answer === 'letter')
    for (const { seat, n } of others)
      seat.label = seat.label.slice(0, labelLength - 1) + String.fromCharCode(97 + (n % 26))
}
