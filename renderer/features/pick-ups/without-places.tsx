import { Link } from 'wouter'
import { useTimeZone } from '../../stores/terminal'
import { Callout } from '../../ui/banner'
import { dayAndTime, venueNow } from '../../ui/dates'
import { KeyedButton } from '../../ui/keyed-button'
import { tonightPath, withWaitingEntryOf } from '../../ui/paths'
import { laterText } from '../../ui/text/later'
import { useWaitingList } from '../waiting/use-waiting-list'
import { entriesFor, statusInWords } from '../waiting/waiting-list-entries'
import { type CollectionAction, markHere } from './acts'

const text = laterText.waitingText

/**
 * Lists the waiting-list customers who match the search but have nothing to collect, because they are still waiting or
 * their offer has expired.
 */
export function WithoutPlaces({
  eventId,
  typed,
  run,
  onChoose,
}: {
  eventId: string
  typed: string
  run(act: CollectionAction): void
  onChoose(username: string): void
}) {
  const timeZone = useTimeZone()
  const found = entriesFor(useWaitingList(eventId), typed).filter(
    ({ standing: status }) => status === 'waiting' || status === 'lapsed',
  )
  const [first, second] = found
  if (!first) return null
  return (
    <Callout tone="warn" title={text.title}>
      <div className="flex items-start justify-between gap-3">
        <div className="grid max-h-20 overflow-y-auto">
          {found.map(entry => (
            <Link
              key={entry.username}
              data-found
              href={tonightPath(eventId, 'waiting')}
              {...withWaitingEntryOf(entry.username)}
              className="hover:underline"
            >
              {[
                entry.name,
                statusInWords(entry),
                entry.lapse && dayAndTime(entry.lapse.at, venueNow(), timeZone),
                entry.isHere && text.isHere,
              ]
                .filter(Boolean)
                .join(' · ')}
            </Link>
          ))}
        </div>
        {!second && (!first.isHere || first.lapse) && (
          <KeyedButton
            size="small"
            keys="Alt+H"
            onPress={() => {
              onChoose(first.username)
              run(() => markHere({ eventId, username: first.username }, first.name))
            }}
          >
            {first.isHere ? text.acts.again : text.isHere}
          </KeyedButton>
        )}
      </div>
    </Callout>
  )
}
