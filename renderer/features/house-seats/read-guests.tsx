import { surnameFirst } from '#shared/customers/surname'
import type { Guest } from '#shared/house-seats/contract'
import { guestKey, type ReadLine } from '#shared/house-seats/guest-lines'
import { Card } from '../../ui/card'
import { Table } from '../../ui/table'
import { laterText } from '../../ui/text/later'

const text = laterText.guestListsText

/** Shows how each pasted line was parsed. Invalid lines come first, and clicking a line jumps to it in the field. */
export function ReadGuests(props: {
  lines: readonly ReadLine[]
  listed: ReadonlyMap<string, Pick<Guest, 'name' | 'host' | 'places'>>
  /** The `guestKey` of each person on the waiting list. */
  waiting: ReadonlySet<string>
  onLine(line: number): void
}) {
  const { lines, listed, waiting, onLine } = props
  function reading({ guest, problem, unread }: ReadLine) {
    if (problem)
      return (
        <span className="text-danger">
          {unread && text.unread(unread)} {text.wrong[problem]}
        </span>
      )
    if (!guest) return <span className="text-ink-soft">{text.skipped}</span>
    const known = listed.get(guestKey(guest))
    return (
      <>
        <bdi className="text-label">{surnameFirst(guest.name)}</bdi>
        {waiting.has(guestKey(guest)) && <p className="text-meta text-warn">{text.waits}</p>}
        {known && (
          <p className="text-meta text-warn">
            {text.listedWith(known.places.length, known.host, known.name)}
          </p>
        )}
      </>
    )
  }
  function placesOf({ guest }: ReadLine) {
    const known = guest && listed.get(guestKey(guest))?.places.length
    return guest && (known ? guest.count > known && `+${guest.count - known}` : guest.count)
  }
  return (
    <Card title={text.preview} className="max-h-2/3 shrink-0 overflow-hidden">
      <Table<ReadLine>
        caption={text.preview}
        rows={lines.toSorted((a, b) => Number(!a.problem) - Number(!b.problem))}
        rowKey={({ line }) => String(line)}
        columns={[
          {
            id: 'line',
            title: text.line,
            className: 'min-w-40',
            cell: ({ line, typed }) => (
              <button
                type="button"
                tabIndex={-1}
                onClick={() => onLine(line)}
                className="flex min-h-6 items-center gap-2 text-left text-ink-soft text-meta hover:underline"
              >
                <span className="figures w-5 shrink-0 text-ink-faint">{line}</span>{' '}
                <bdi className="wrap-anywhere">{typed}</bdi>
              </button>
            ),
          },
          { id: 'name', title: text.name, cell: reading },
          {
            id: 'host',
            title: text.host,
            cell: ({ guest }) => guest && (listed.get(guestKey(guest)) ?? guest).host,
          },
          {
            id: 'places',
            title: text.places,
            align: 'end',
            cell: placesOf,
          },
        ]}
      />
    </Card>
  )
}
