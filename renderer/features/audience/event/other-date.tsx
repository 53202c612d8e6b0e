import type { CustomerTicket } from '#shared/audience/contract'
import { productionOf } from '#shared/events/production-of'
import { kept } from '../basket/requests'
import { Key } from '../parts/controls'
import { firstsOf } from '../parts/tickets'
import { choose } from '../state/basket'
import { useEvents } from '../state/open-window'
import { useVisit } from '../state/visit'
import { momentOf, text } from '../words'
import type { KioskSale } from './use-inventory'

/** A customer who opens another date of the production in their basket has often picked the wrong one at first. */
export function OtherDate({ sale: { event }, onAsWell }: { sale: KioskSale; onAsWell(): void }) {
  const events = useEvents(state => state.events)
  const basket = useVisit(state => state.basket)
  const isOtherDate = ({ eventId }: CustomerTicket) =>
    eventId !== event.eventId && productionOf(events?.get(eventId) ?? { eventId }) === productionOf(event)
  const others = basket?.lines.filter(isOtherDate) ?? []
  if (others.length === 0) return null
  const say = text.event.otherDate
  const dates = firstsOf(others).map(({ eventStart }) => momentOf(eventStart))
  return (
    <div role="status" className="grid shrink-0 gap-2 rounded-control bg-warn-soft p-3">
      <p className="font-semibold">{say.ask(others.length, dates.join('; '), momentOf(event.start))}</p>
      <div className="flex gap-2 max-sm:*:grow">
        <Key kind="primary" onClick={() => choose(now => kept(now.filter(line => !isOtherDate(line))))}>
          {say.instead}
        </Key>
        <Key onClick={onAsWell}>{say.asWell}</Key>
      </div>
    </div>
  )
}
