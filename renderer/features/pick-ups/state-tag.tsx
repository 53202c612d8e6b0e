import { type Collection, isOverdue } from '#shared/pick-ups/pick-up'
import { useTimeZone } from '../../stores/terminal'
import { Tag, type Tone } from '../../ui/chip'
import { dayAndTime } from '../../ui/dates'
import { laterText } from '../../ui/text/later'

const text = laterText.pickUpsText
const tones: Partial<Record<Collection['state'], Tone>> = {
  reserved: 'accent',
  unpaid: 'accent',
  unprinted: 'ok',
  printed: 'ok',
  outdated: 'warn',
}

/** A collection's state, and who last acted on it. */
export function StateTag({ row, now }: { row: Collection; now: number }) {
  const { state, reservedUntil, called, collected, answer, guestOf } = row
  const timeZone = useTimeZone()
  const when = (at: string) => dayAndTime(at, now, timeZone)
  const isLate = isOverdue(row, now)
  return (
    <>
      <Tag tone={isLate ? 'warn' : (tones[state] ?? 'neutral')}>
        {state === 'reserved' && reservedUntil
          ? (isLate ? text.ranOut : text.until)(when(reservedUntil))
          : state === 'unprinted' && guestOf !== undefined
            ? text.notPrinted
            : text.states[state]}
      </Tag>{' '}
      {row.isHere && <Tag tone="accent">{laterText.waitingText.isHere}</Tag>}
      {answer && !row.isHere && (
        <Tag tone={answer === 'coming' ? 'ok' : 'warn'}>{laterText.waitingText.standing[answer]}</Tag>
      )}
      {row.came && <Tag tone="ok">{laterText.doorText.find.inside(row.came, row.places.length)}</Tag>}
      <span className="block text-ink-soft text-meta">
        {collected
          ? `${when(collected.at)}, ${collected.byName}`
          : row.wish
            ? text.offer
            : called && text.called(`${when(called.at)}, ${called.byName}`)}
      </span>
    </>
  )
}
