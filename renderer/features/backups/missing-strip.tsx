import { Popover } from '@base-ui/react/popover'
import { CircleAlert } from 'lucide-react'
import { Link } from 'wouter'
import type { LostSale } from '#shared/backups/lost-sale'
import type { Conflict } from '#shared/backups/recovery'
import { mayCall } from '#shared/users/roles'
import { useMissing } from '../../stores/missing'
import { useUser } from '../../stores/session'
import { timeZoneNow, useTerminal, useTimeZone } from '../../stores/terminal'
import { Button } from '../../ui/button'
import { classes } from '../../ui/classes'
import { dayAndTime } from '../../ui/dates'
import { floatingLook } from '../../ui/floating-look'
import { giveFocusBack } from '../../ui/focus-back'
import { backupsPath } from '../../ui/paths'
import { leftOpenText, ordersText, missingText as text } from '../../ui/text/later'
import { lostPlaces, tillName } from '../../ui/text/lost-sales'
import { useNow } from '../../ui/use-now'
import { conflictEntry } from './to-decide/entries'

/** A banner shown while sales are or may be missing from the cluster, because those customers may turn up with valid tickets. */
export function MissingStrip() {
  const { sales, conflicts, tills, toReenter } = useMissing()
  const items = [...sales.map(saleItem), ...conflicts.map(conflictItem)]
  const isOnlySales = conflicts.length === 0 && sales.every(({ action }) => !action)
  const mayDecide = mayCall('admin', useUser()?.role)
  // During recovery, selling is paused and the tills are still reporting.
  const isRecovering = useTerminal(({ status }) => status?.phase === 'recovering')
  const isAwaited = tills.length > 0 && !isRecovering
  if (items.length === 0 && !isAwaited && !toReenter) return null
  return (
    <section
      aria-label={text.title}
      className="flex min-h-11 items-center gap-2.5 border-warn-line border-b bg-warn-soft py-1 pr-3 pl-4"
    >
      <CircleAlert size={18} aria-hidden className="shrink-0 text-warn" />
      <div role="status" className="min-w-0 grow">
        {items.length > 0 && (
          <Line
            says={(isOnlySales ? text.sales : text.changes)(items.length)}
            more={items.map(inWords).join('; ')}
          />
        )}
        {isAwaited && <Line says={text.tills(tills.map(tillName))} more={text.tillsWhy} />}
        {toReenter && (
          <Line says={leftOpenText.reentry.says(toReenter.map(tillName))} more={leftOpenText.reentry.next} />
        )}
      </div>
      {items.length > 0 && <ListButton items={items} />}
      {mayDecide && (
        <Link href={backupsPath} className="shrink-0 px-1 text-accent text-label underline">
          {text.decide}
        </Link>
      )}
    </section>
  )
}

interface MissingSaleItem {
  id: string
  name: string
  at: string
  details: string[]
}

function saleItem(sale: LostSale): MissingSaleItem {
  const { terminalId, lostId, number, at, action, customerName } = sale
  const details = [
    action && (ordersText.what[action] ?? ordersText.otherStep),
    customerName,
    lostPlaces(sale, timeZoneNow()),
  ]
  return { id: `${terminalId} ${lostId}`, name: number, at, details: details.flatMap(part => part || []) }
}

/** Omits the amount, because cashiers do a blind count. */
const conflictItem = (conflict: Conflict): MissingSaleItem => ({
  id: conflict.changeId,
  name: conflictEntry(conflict, { names: {} }).name,
  at: conflict.at,
  details: [],
})

const inWords = ({ name, details }: MissingSaleItem) => [name, ...details].join(', ')

function Line({ says, more }: { says: string; more: string }) {
  return (
    <p className="truncate" title={`${says}. ${more}`}>
      <strong className="text-label text-warn">{says}</strong>
      <span className="text-ink-soft"> · {more}</span>
    </p>
  )
}

function ListButton({ items }: { items: readonly MissingSaleItem[] }) {
  return (
    <Popover.Root>
      <Popover.Trigger render={<Button>{text.show}</Button>} />
      <Popover.Portal>
        <Popover.Positioner align="end" sideOffset={6} className="z-20">
          <Popover.Popup
            finalFocus={giveFocusBack}
            className={classes(floatingLook, 'max-h-[min(--spacing(120),70vh)] w-110 overflow-auto')}
          >
            <div className="border-line border-b px-4 py-3">
              <Popover.Title className="text-panel">{text.title}</Popover.Title>
              <Popover.Description className="text-ink-soft">{text.kept}</Popover.Description>
            </div>
            <ul>
              {items.map(item => (
                <Row key={item.id} {...item} />
              ))}
            </ul>
          </Popover.Popup>
        </Popover.Positioner>
      </Popover.Portal>
    </Popover.Root>
  )
}

function Row({ name, at, details }: MissingSaleItem) {
  const timeZone = useTimeZone()
  const now = useNow(60_000)
  return (
    <li className="border-line border-b px-4 py-2 last:border-b-0">
      <p className="flex justify-between gap-3">
        <span className="figures text-label">{name}</span>
        <span className="text-ink-soft">{dayAndTime(at, now, timeZone)}</span>
      </p>
      <p>{details.join(' · ')}</p>
    </li>
  )
}
