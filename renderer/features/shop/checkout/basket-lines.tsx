import { X } from 'lucide-react'
import { Link } from 'wouter'
import type { CustomerBasket, CustomerTicket } from '#shared/audience/contract'
import { shopPaths } from '#shared/shop/paths'
import { without } from '../../audience/basket/requests'
import { Button, linkLook } from '../parts/controls'
import { useCall } from '../state/use-call'
import { choose, tell } from '../state/visit'
import { momentOf, money, named, placeOf, text, words } from '../words'

/** The companion seat that is sold only with this wheelchair space, which is the nearest one. */
function companionOf({ eventId, areaId, slot, seatKind }: CustomerTicket, lines: CustomerTicket[]) {
  const inArea = (kind: string) =>
    lines.filter(line => line.eventId === eventId && line.areaId === areaId && line.seatKind === kind)
  if (seatKind !== 'wheelchair' || inArea('companion').length < inArea('wheelchair').length) return undefined
  return inArea('companion').sort((a, b) => Math.abs(a.slot - slot) - Math.abs(b.slot - slot))[0]
}

/** The basket's tickets, by performance. */
export function BasketLines({ basket: { lines, currency } }: { basket: CustomerBasket }) {
  const { run } = useCall()
  const firsts = lines.filter(line => lines.find(({ eventId }) => eventId === line.eventId) === line)
  return firsts.map(({ eventId, eventName, eventStart }) => (
    <div key={eventId} className="grid gap-2 border-line border-t pt-3">
      <div className="flex items-start justify-between gap-3">
        <h3>
          <bdi className="block text-tender">{named(eventName)}</bdi> {momentOf(eventStart)}
        </h3>
        <Link
          href={shopPaths.performance(eventId)}
          aria-label={`${text.basket.change}: ${named(eventName)}, ${momentOf(eventStart)}`}
          className={`${linkLook} -my-2.5 shrink-0 py-2.5`}
        >
          {text.basket.change}
        </Link>
      </div>
      <ul className="grid gap-2.5">
        {lines
          .filter(line => line.eventId === eventId)
          .map(line => (
            <li key={`${line.areaId} ${line.slot}`} className="-mr-3 flex items-center">
              <p className="grow pr-2">
                <bdi className="block">{placeOf(line)}</bdi>{' '}
                <bdi className="text-ink-soft">{named(line.priceName)}</bdi>
              </p>
              <span className="figures shrink-0">{money(line.priceMinor, currency)}</span>
              <Button
                kind="quiet"
                icon={X}
                aria-label={words.guestText.basket.remove(placeOf(line))}
                className="text-ink-soft"
                onClick={({ currentTarget }) => {
                  // The button is about to disappear, and would take the focus with it.
                  currentTarget.closest('section')?.focus({ preventScroll: true })
                  void run(() =>
                    choose(
                      without(
                        lines.filter(other => other !== companionOf(line, lines)),
                        line,
                      ),
                    ).catch(tell),
                  )
                }}
              />
            </li>
          ))}
      </ul>
    </div>
  ))
}
