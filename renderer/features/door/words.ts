import type { DoorSeat, DoorTally, Passed } from '#shared/door/contract'
import { tillElsewhere } from '#shared/orders/elsewhere'
import { withAccess } from '../../sale/rules/row-seats'
import { shortDay, timeOfDay } from '../../ui/dates'
import { named } from '../../ui/text'
import { laterText } from '../../ui/text/later'

export const text = laterText.doorText

export const dotted = (...parts: (string | false | undefined)[]): string => parts.filter(Boolean).join(' · ')

export const tallyWords = ({ sold, came, inside, returned = 0 }: DoorTally, heads: number): string =>
  dotted(
    text.tally(came, sold),
    returned > 0 && text.returned(returned),
    inside < came && text.outside(came - inside),
    text.heads(heads),
  )

export const seatWords = ({ areaName, placeLabel, seatKind }: DoorSeat): string =>
  withAccess(dotted(named(areaName), placeLabel !== areaName && named(placeLabel)), [{ seatKind }])

export const priceWords = ({ priceName, isGivenAway }: DoorSeat): string =>
  isGivenAway ? laterText.ordersText.complimentary : named(priceName)

export const passedWords = ({ at, door, till }: Passed, timeZone: string): string =>
  till === tillElsewhere
    ? text.atOldDoor(timeOfDay(at, timeZone))
    : door
      ? text.atDoor(timeOfDay(at, timeZone), door)
      : text.atTill(timeOfDay(at, timeZone), till)

export const momentWords = (at: string, timeZone: string): string =>
  `${shortDay(at, timeZone)} ${timeOfDay(at, timeZone)}`

export const performanceWords = (
  { name, start }: { name: string; start: string },
  timeZone: string,
): string => dotted(name, momentWords(start, timeZone))
