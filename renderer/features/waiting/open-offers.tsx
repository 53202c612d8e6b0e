import { Link } from 'wouter'
import { useStates } from '../../stores/use-states'
import { terminal } from '../../transport'
import { Callout } from '../../ui/banner'
import { tonightPath } from '../../ui/paths'
import { laterText } from '../../ui/text/later'
import { statusInWords } from './waiting-list-entries'

const text = laterText.waitingText
const open = (eventId: string, signal: AbortSignal) => terminal.waiting.list({ eventId }, { signal })

/** Shows which waiting-list customers have an offer and which need to be called. Used on pages that release seats. */
export function OpenOffers({ eventId }: { eventId: string }) {
  const offered = useStates(open, eventId).value?.wishes.filter(({ offer }) => offer) ?? []
  if (offered.length === 0) return null
  return (
    <Callout tone="warn" title={`${text.title}: ${text.offered(offered.length)}`}>
      <Link href={tonightPath(eventId, 'waiting')} className="grid max-h-28 overflow-y-auto hover:underline">
        {offered.map(entry => (
          <span key={entry.username}>
            {[entry.name, text.places(entry.count), statusInWords(entry), !entry.isHere && entry.phone]
              .filter(Boolean)
              .join(' · ')}
          </span>
        ))}
      </Link>
    </Callout>
  )
}
