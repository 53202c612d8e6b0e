import { Link } from 'wouter'
import { Callout } from '../../ui/banner'
import { named } from '../../ui/text'
import { moveText } from '../../ui/text/later'

const text = moveText.effects

/** After a move, lists the zones that no ticket covers and links to the performance's prices. */
export function Unpriced({
  eventId,
  name,
  unsold,
}: {
  eventId: string
  name: string
  unsold: readonly string[]
}) {
  return (
    <Callout tone="warn" title={text.unsold(unsold.map(named))}>
      <Link href={`/manage/events/${eventId}`} className="text-accent underline">
        {text.priceThem(named(name))}
      </Link>
    </Callout>
  )
}
