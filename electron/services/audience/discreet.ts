import { isRefusal, Refusal, type TakenPlace } from '#shared/contract/refusals'

/** A customer is told that a place is taken, but not by whom or why. */
export function discreet(error: unknown): unknown {
  const bare = ({ eventId, areaId, slot, placeLabel }: TakenPlace): TakenPlace => {
    return { eventId, areaId, slot, placeLabel, state: 'sale' }
  }
  if (isRefusal(error, 'SEAT_TAKEN')) return new Refusal('SEAT_TAKEN', { taken: error.data.taken.map(bare) })
  if (isRefusal(error, 'HOLD_EXPIRED'))
    return new Refusal('HOLD_EXPIRED', { ...error.data, gone: error.data.gone.map(bare) })
  if (isRefusal(error, 'BASKET_TAKEN')) return new Refusal('HOLD_EXPIRED', { stillFree: [], gone: [] })
  return error
}
