import type { ReactNode } from 'react'
import { Link } from 'wouter'
import { maySell, ruleOf, usualHoldRules } from '#shared/house-seats/rules'
import { useInventory } from '../../../stores/inventory'
import { useUser } from '../../../stores/session'
import { tonightPath } from '../../../ui/paths'
import { counterText } from '../../../ui/text'

/** Shows the house seats that this user is allowed to sell on a sold-out night. Renders `children` if there are none. */
export function HouseSeatsLeft({ children }: { children?: ReactNode }) {
  const eventId = useInventory(now => (now.status === 'shown' ? now.eventId : ''))
  const role = useUser()?.role
  const held = useInventory(now => {
    if (now.status !== 'shown') return 0
    const { areas, holdRules = usualHoldRules } = now.inventory
    return areas
      .flatMap(({ blocks = {} }) => Object.values(blocks).flatMap(why => ruleOf(holdRules, why) ?? []))
      .filter(rule => maySell(rule, role)).length
  })
  if (held === 0) return children
  return (
    <Link href={tonightPath(eventId, 'holds')} className="shrink-0 text-accent underline">
      {counterText.houseSeatsLeft(held)}
    </Link>
  )
}
