/** A seat or a ticket. Its kind may be one that a later release added. */
export type OfKind = { seatKind?: string | undefined }

const countOf = (seats: readonly OfKind[], kind: string) => seats.filter(one => one.seatKind === kind).length

export const wheelchairsIn = (seats: readonly OfKind[] = []): number => countOf(seats, 'wheelchair')

/** Puts wheelchair spaces first and companion seats next, so that each person keeps their kind of seat when a party moves. */
export function accessFirst<T>(seats: readonly T[], kindOf: (seat: T) => string | undefined): T[] {
  const rank = (seat: T) => ['companion', 'wheelchair'].indexOf(kindOf(seat) ?? '')
  return seats.toSorted((one, other) => rank(other) - rank(one))
}

/** Adds the access seats to a description of some seats: `Row A, seats 1–4 · 2 × Wheelchair space · Companion seat`. */
export function withAccessIn(
  names: Record<'wheelchair' | 'companion', string>,
  words: string,
  seats: readonly OfKind[],
): string {
  const access = (['wheelchair', 'companion'] as const).flatMap(kind => {
    const count = countOf(seats, kind)
    return count === 0 ? [] : count === 1 ? names[kind] : `${count} × ${names[kind]}`
  })
  return [words, ...access].filter(Boolean).join(' · ')
}
