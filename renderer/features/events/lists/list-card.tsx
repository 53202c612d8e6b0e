import { ArrowDown, ArrowUp, Pencil, Trash2 } from 'lucide-react'
import { useRef, useState } from 'react'
import type { UsedEntry } from '#shared/events/lists-contract'
import { keyOfEntry, type ListChange, type VenueListName } from '#shared/events/venue-lists'
import { terminal } from '../../../transport'
import { IconButton } from '../../../ui/button'
import { Card } from '../../../ui/card'
import { FailureCallout } from '../../../ui/failure-callout'
import { Kbd } from '../../../ui/kbd'
import { listsText } from '../../../ui/text/later'
import { useAction } from '../../../ui/use-action'
import { useSellOnline } from '../../online-shop/use-sell-online'
import { keyAt, ruleOf } from '../price-kinds'
import { EntryForm } from './entry-form'

const text = listsText

interface ListCardProps {
  list: VenueListName
  entries: readonly UsedEntry[]
  reload(): Promise<void>
}

/** One of the venue's lists. Each change is saved immediately. */
export function ListCard({ list, entries, reload }: ListCardProps) {
  /** The entry being edited, as it was when editing began. */
  const [seen, setSeen] = useState<UsedEntry>()
  const rows = useRef<HTMLOListElement>(null)
  const { state, run } = useAction(async (change: ListChange) => {
    await terminal.events.editList({ list, change }).finally(reload)
  })
  const online = useSellOnline()
  /** Moving or renaming a row remounts it, so its button loses the focus. */
  const focus = (position: number, button: string) =>
    requestAnimationFrame(() =>
      rows.current?.children[position]?.querySelector<HTMLElement>(`[name="${button}"]`)?.focus(),
    )
  const move = async (entry: UsedEntry, from: number, step: 1 | -1) => {
    const before = entries[step < 0 ? from - 1 : from + 2]
    await run({ kind: 'move', key: keyOfEntry(entry), before: before ? keyOfEntry(before) : null })
    focus(from + step, step < 0 ? 'up' : 'down')
  }
  const isLast = list === 'priceTypes' && entries.length === 1
  return (
    <Card className="min-h-0 max-w-190">
      <div className="grid gap-3 border-line border-b p-4">
        <p className="text-ink-soft">{text.about[list]}</p>
        <EntryForm {...{ list, entries, state }} send={run} />
        <FailureCallout state={state} />
        <FailureCallout state={online.state} />
      </div>
      {entries.length === 0 && <p className="p-4 text-ink-soft">{text.empty}</p>}
      <ol ref={rows} aria-label={text.names[list]} className="min-h-0 divide-y divide-line overflow-y-auto">
        {entries.map((entry, n) => {
          const key = keyOfEntry(entry)
          const close = () => {
            setSeen(undefined)
            focus(n, 'edit')
          }
          if (seen && keyOfEntry(seen) === key)
            return (
              <li key={key} className="bg-sunken p-4">
                <EntryForm {...{ list, entries, state, seen }} send={run} onClose={close} />
              </li>
            )
          const shortcut = list === 'priceTypes' && keyAt(n)
          return (
            <li key={key} className="flex min-h-10 items-center gap-1 pr-2 pl-4">
              {list === 'priceTypes' && (
                <span className="w-9 shrink-0">{shortcut && <Kbd>{shortcut}</Kbd>}</span>
              )}
              <bdi className="truncate text-label">{entry.name}</bdi>
              {list === 'locations' ? (
                <bdi className="ml-1 min-w-24 flex-1 truncate text-ink-soft">
                  {entry.address || text.where.none}
                </bdi>
              ) : (
                <span className="ml-1 shrink-0 grow text-ink-soft">{ruleOf(entry)}</span>
              )}
              <span className="mr-2 shrink-0 text-ink-faint text-meta">
                {entry.events > 0 && text.used(entry.events)}
              </span>
              {entry.priceType && <div className="w-32 shrink-0">{online.boxOf(entry.priceType)}</div>}
              <IconButton name="edit" label={text.edit(entry.name)} onClick={() => setSeen(entry)}>
                <Pencil size={16} aria-hidden />
              </IconButton>
              <IconButton
                name="up"
                label={text.up(entry.name)}
                disabled={n === 0}
                onClick={() => void move(entry, n, -1)}
              >
                <ArrowUp size={16} aria-hidden />
              </IconButton>
              <IconButton
                name="down"
                label={text.down(entry.name)}
                disabled={n === entries.length - 1}
                onClick={() => void move(entry, n, 1)}
              >
                <ArrowDown size={16} aria-hidden />
              </IconButton>
              <IconButton
                label={entry.events > 0 ? text.kept(entry.name) : text.remove(entry.name)}
                disabled={entry.events > 0 || isLast}
                // The second click of a double click would hit the entry that has moved up.
                onClick={({ detail }) => detail < 2 && void run({ kind: 'remove', key })}
              >
                <Trash2 size={16} aria-hidden />
              </IconButton>
            </li>
          )
        })}
      </ol>
    </Card>
  )
}
