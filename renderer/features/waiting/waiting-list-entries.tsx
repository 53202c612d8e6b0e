import { searchText, seeker } from '#shared/base/folded'
import { readableAddress } from '#shared/base/readable-address'
import type { WaitingList, WaitingListRow, WaitingStatus } from '#shared/waiting/contract'
import { useTimeZone } from '../../stores/terminal'
import { Tag, type Tone } from '../../ui/chip'
import { classes } from '../../ui/classes'
import { dayAndTime } from '../../ui/dates'
import { reveal } from '../../ui/reveal'
import { named } from '../../ui/text'
import { laterText } from '../../ui/text/later'

const text = laterText.waitingText
const tones: Record<WaitingStatus, Tone> = {
  waiting: 'neutral',
  'to-call': 'warn',
  mailed: 'accent',
  coming: 'ok',
  'no-answer': 'warn',
  bought: 'ok',
  lapsed: 'neutral',
}

export function statusInWords({ standing: status, isHere, lapse }: WaitingListRow): string {
  if (lapse) return text.lapsed[lapse.why]
  const inFoyer: Partial<Record<WaitingStatus, string>> = { 'to-call': text.callOut, coming: text.toPay }
  return (isHere && inFoyer[status]) || text.standing[status]
}

/** The entries whose name or phone number matches the search text. Customers who have already bought come last. */
export function entriesFor(entries: readonly WaitingListRow[], typed: string): readonly WaitingListRow[] {
  const fits = seeker(typed)
  return entries
    .filter(({ name, phone }) => !typed.trim() || fits(searchText(name, { phone })))
    .sort((one, other) => Number(one.standing === 'bought') - Number(other.standing === 'bought'))
}

function entryInWords(entry: WaitingListRow, { ticketTypes }: WaitingList): string {
  const type = ticketTypes.find(({ type }) => type === entry.ticketType)
  return [
    text.places(entry.count),
    type ? named(type.name) : entry.ticketType && text.goneTicket,
    entry.hasWheelchair && text.hasWheelchair,
    entry.maySitApart && text.maySitApart,
    entry.phone ?? readableAddress(entry.email),
  ]
    .filter(Boolean)
    .join(' · ')
}

/** The waiting list as a radio group. Customers who are still waiting are numbered. */
export function WaitingListEntries(props: {
  list: WaitingList
  rows: readonly WaitingListRow[]
  now: number
  chosen: WaitingListRow | undefined
  onChoose(username: string): void
}) {
  const { list, rows, now, chosen, onChoose } = props
  const timeZone = useTimeZone()
  if (rows.length === 0)
    return (
      <p className="m-auto max-w-sm p-4 text-center text-ink-soft">
        {list.wishes.length === 0 ? text.empty : text.noMatch}
      </p>
    )
  const line = list.wishes.filter(({ standing: status }) => status === 'waiting')
  return (
    <div role="radiogroup" aria-label={text.title} className="overflow-y-auto">
      {rows.map(entry => (
        <label
          key={entry.username}
          className={classes(
            'relative flex items-center gap-3 border-line border-b px-3 py-1.5',
            entry === chosen ? 'bg-accent-soft' : 'hover:bg-hover',
          )}
        >
          <input
            type="radio"
            name="wish"
            ref={entry === chosen ? reveal : undefined}
            checked={entry === chosen}
            onChange={() => onChoose(entry.username)}
            className="absolute inset-0 size-full appearance-none -outline-offset-2"
          />
          <span className="figures w-6 shrink-0 text-right text-panel">{line.indexOf(entry) + 1 || ''}</span>
          <span className="grid min-w-0 grow">
            <bdi className="truncate text-label">{entry.name}</bdi>
            <span className="truncate text-ink-soft text-meta">{entryInWords(entry, list)}</span>
          </span>
          {entry.isHere && <Tag tone="accent">{text.isHere}</Tag>}
          <span className="grid shrink-0 justify-items-end text-ink-soft text-meta">
            <Tag tone={tones[entry.standing]}>{statusInWords(entry)}</Tag>
            {entry.lapse && dayAndTime(entry.lapse.at, now, timeZone)}
            {entry.offer?.until &&
              (Date.parse(entry.offer.until) > now ? text.until : laterText.pickUpsText.ranOut)(
                dayAndTime(entry.offer.until, now, timeZone),
              )}
          </span>
        </label>
      ))}
    </div>
  )
}
