import type { PlanSeat } from '../../../halls/plan'
import type { HoldKind } from '../../../selling/block'
import { count } from '../format'
import { placeText } from './places'

/** Text used wherever a seating plan is shown. */
export const planText = {
  stage: 'Stage',
  /** Adds “Tier” to a name that is just a number. */
  level: (name: string) => (/^-?\d+$/.test(name) ? `Tier ${name}` : name),
  places: (n: number) => `Capacity ${count(n)}`,
  seatAt: placeText.seat,
  kinds: {
    seat: 'Standard seat',
    wheelchair: 'Wheelchair space',
    companion: 'Companion seat',
    'restricted-view': 'Restricted view',
  } satisfies Record<PlanSeat['kind'], string>,
  holds: {
    house: 'House',
    artist: 'Artists',
    press: 'Press',
    technical: 'Technical',
    access: 'Access',
    quota: 'Agency allocation',
  } satisfies Record<HoldKind, string>,
}
