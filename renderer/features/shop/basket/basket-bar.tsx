import { Link } from 'wouter'
import { shopPaths } from '#shared/shop/paths'
import { buttonLook, columnLook } from '../parts/controls'
import { useVisit } from '../state/visit'
import { money, text, words } from '../words'
import { Timer } from './timer'

/** The basket in one line, with the way to the checkout. */
export function BasketBar() {
  const basket = useVisit(state => state.basket)
  if (!basket) return null
  return (
    <section
      aria-label={text.basket.title}
      className="sticky bottom-0 border-line border-t bg-surface py-2.5 shadow-floating"
    >
      <div className={`${columnLook} flex items-center justify-between gap-3`}>
        <div>
          <p role="status" className="text-tender">
            {words.guestText.tickets(basket.lines.length)} · {money(basket.totalMinor, basket.currency)}
          </p>
          <Timer />
        </div>
        <Link href={shopPaths.checkout} className={`${buttonLook} shrink-0`}>
          {text.basket.checkOut}
        </Link>
      </div>
    </section>
  )
}
