import { X } from 'lucide-react'
import { Link, useLocation } from 'wouter'
import { shopPaths } from '#shared/shop/paths'
import { without } from '../../audience/basket/requests'
import { useSecondsLeft } from '../basket/timer'
import { Button, buttonLook, Notice } from '../parts/controls'
import { explain } from '../parts/problem'
import { useVenue } from '../state/venue'
import { choose, extendBasket, tell, useVisit } from '../state/visit'
import { text, words } from '../words'

const warnsAtSeconds = 120

/** What needs the customer's attention now. It stays in view while the page scrolls. */
export function Alerts() {
  const { failure, basket, expired } = useVisit()
  const secondsLeft = useSecondsLeft()
  const say = text.basket
  const close = (onClick: () => void) => (
    <Button kind="quiet" icon={X} aria-label={words.guestText.close} onClick={onClick} />
  )
  return (
    <div className="sticky top-2 z-10 grid gap-2 empty:hidden">
      {failure !== undefined && (
        <Notice role="alert" tone="danger" {...explain(failure)}>
          {close(() => tell(undefined))}
        </Notice>
      )}
      {basket && secondsLeft <= warnsAtSeconds && (
        <Notice role="alert" tone="warn" {...say.ending}>
          {basket.canExtend && <Button onClick={extendBasket}>{say.extend}</Button>}
        </Notice>
      )}
      {expired && (
        <Notice role="alert" tone="warn" {...say.expired}>
          <Button onClick={() => choose(without(expired, undefined)).catch(tell)}>{say.again}</Button>
          {close(() => useVisit.setState({ expired: undefined }))}
        </Notice>
      )}
    </div>
  )
}

export function Reminders() {
  const { isOpen } = useVenue()
  const [path] = useLocation()
  const unpaid = useVisit(state => state.orders.find(order => order.isUnpaid))
  if (path.startsWith(shopPaths.order(''))) return null
  if (!isOpen) return <Notice tone="warn" {...text.problems.plain.SHOP_CLOSED} />
  return (
    unpaid && (
      <Notice {...text.order.reminder}>
        <Link href={shopPaths.order(unpaid.token)} className={buttonLook}>
          {text.order.view}
        </Link>
      </Notice>
    )
  )
}
