import { Link } from 'wouter'
import type { Circular, Readership } from '#shared/notifications/circular'
import { useTimeZone } from '../../stores/terminal'
import { Card } from '../../ui/card'
import { fullMoment } from '../../ui/dates'
import { orderPath } from '../../ui/paths'
import { laterText } from '../../ui/text/later'
import { Block } from '../mail/letter-page'

const text = laterText.circularText

/** The email as a customer will see it. */
export function Preview({
  blank,
  draft,
}: Pick<Readership, 'blank'> & { draft: Pick<Circular, 'subject' | 'text'> }) {
  return (
    <Card title={text.preview}>
      <article className="wrap-anywhere grid select-text grid-cols-1 gap-3 p-4">
        <p dir="auto" className="border-line border-b pb-3 font-semibold">
          {(draft.subject.trim() || '…') + blank.subject}
        </p>
        {[...blank.body.entries()].map(([n, block]) => (
          <Block key={n} block={block || draft.text.trim() || '…'} />
        ))}
      </article>
      <p className="border-line border-t px-4 py-2 text-ink-faint text-meta">{text.previewHint}</p>
    </Card>
  )
}

/** The customers to phone instead. Anonymous orders are only counted. */
export function Unreached({ orders }: { orders: Readership['unreached'] }) {
  const known = orders.filter(({ name, phone }) => name || phone)
  if (orders.length === 0) return null
  return (
    <Card title={text.unreached(orders.length)}>
      <ul className="grid select-text grid-cols-1 gap-1.5 p-4">
        {known.map(({ orderId, number, name, phone }) => (
          <li key={orderId} className="flex justify-between gap-3">
            <Link
              href={orderPath(orderId)}
              dir="auto"
              className="truncate py-0.5 underline underline-offset-2"
            >
              {name ?? number}
            </Link>
            <span className="figures shrink-0 text-ink-soft">{phone ?? text.noPhone}</span>
          </li>
        ))}
        {known.length < orders.length && (
          <li className="text-ink-soft">{text.nameless(orders.length - known.length)}</li>
        )}
      </ul>
    </Card>
  )
}

export function Earlier({ letters }: { letters: readonly Circular[] }) {
  const timeZone = useTimeZone()
  if (letters.length === 0) return null
  return (
    <Card title={text.earlier}>
      <ul className="wrap-anywhere grid select-text gap-3 p-4">
        {letters.map(letter => (
          <li key={letter.circularId}>
            <p dir="auto" className="text-label">
              {letter.subject}
            </p>
            <p className="text-ink-faint text-meta">{`${fullMoment(letter.at, timeZone)} · ${letter.by}`}</p>
            <Block block={letter.text} />
          </li>
        ))}
      </ul>
    </Card>
  )
}
