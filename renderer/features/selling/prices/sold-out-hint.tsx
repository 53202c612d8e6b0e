import { Link } from 'wouter'
import { maySell, ruleOf, usualHoldRules } from '#shared/holds/rules'
import { useHouse } from '../../../stores/house'
import { useUser } from '../../../stores/session'
import { tonightPath } from '../../../ui/paths'
import { counterText } from '../../../ui/text'

/** What is left to offer on a sold-out night: the house seats that this user may sell, or another date. */
export function SoldOutHint({ eventId }: { eventId: string }) {
  const role = useUser()?.role
  const held = useHouse(now => {
    if (now.status !== 'shown') return 0
    const { areas, holdRules = usualHoldRules } = now.house
    return areas
      .flatMap(({ blocks = {} }) => Object.values(blocks).flatMap(why => ruleOf(holdRules, why) ?? []))
      .filter(rule => maySell(rule, role)).length
  })
  if (held === 0) return <span className="truncate">{counterText.soldOutHint}</span>
  return (
    <Link href={tonightPath(eventId, 'holds')} className="truncate text-accent underline">
      {counterText.houseSeatsLeft(held)}
    </Link>
  )
}
