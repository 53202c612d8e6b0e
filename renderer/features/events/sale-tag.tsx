import { type EventSalePeriod, type SaleState, saleStateOf } from '#shared/events/sale-state'
import type { Availability } from '#shared/selling/availability'
import { useTimeZone } from '../../stores/terminal'
import { Tag, type Tone } from '../../ui/chip'
import { dayAndTime } from '../../ui/dates'
import { commonText } from '../../ui/text'
import { eventsText as text } from '../../ui/text/later'

const tones: Partial<Record<SaleState, Tone>> = { 'on-sale': 'ok', closed: 'warn', cancelled: 'danger' }

/** Shows whether an event is on sale at `now` and, if not, why. */
export function SaleTag({
  sale,
  now,
  places,
}: {
  sale: EventSalePeriod
  now: number
  places?: Availability
}) {
  const timeZone = useTimeZone()
  const state = saleStateOf(sale, now)
  if (state === 'not-yet') return <Tag>{text.opens(dayAndTime(sale.salesFrom ?? now, now, timeZone))}</Tag>
  if (places?.left === 0 && sale.status === 'on-sale')
    return <Tag>{places.access > 0 ? commonText.placesLeft(places) : text.soldOut}</Tag>
  return <Tag tone={tones[state] ?? 'neutral'}>{state === 'ended' ? text.saleEnded : text.status[state]}</Tag>
}
