import { Inbox, ScanSearch } from 'lucide-react'
import { type ReactNode, useEffect, useRef } from 'react'
import { isFiltering } from '#shared/orders/order-filter'
import { useTimeZone } from '../../../stores/terminal'
import { Callout } from '../../../ui/banner'
import { Chip } from '../../../ui/chip'
import { dayAndTime, venueNow } from '../../../ui/dates'
import { Spinner } from '../../../ui/spinner'
import { named } from '../../../ui/text'
import { failureSentence } from '../../../ui/text/failures'
import { ordersText } from '../../../ui/text/later'
import { FilterBar } from './filter-bar'
import { isLatest, refresh, showRecent, useFinding } from './finding'
import { MissingOrder } from './missing-order'
import { type ListHandle, OrderList } from './order-list'
import { SearchBar } from './search-bar'
import { useLostHint } from './use-lost-hint'

/** The order search, its filters and its results. Shows the latest orders until something is searched for. */
export function FindPage() {
  const state = useFinding()
  const { found, filter, shownFor, busy, failure, recent } = state
  const { rows, missing = [], isIncomplete, next, total } = found
  const list = useRef<ListHandle>(null)

  useEffect(() => {
    void refresh()
  }, [])

  return (
    <div className="flex h-full min-h-0 flex-col">
      <header className="flex h-15 shrink-0 items-center gap-4 border-line border-b bg-surface px-4">
        <h1 className="text-title">{ordersText.title}</h1>
        <SearchBar autoFocus onDown={() => list.current?.focusFirst()} />
        {isLatest(state) && (
          <fieldset className="flex gap-1.5">
            <legend className="sr-only">{ordersText.lastOrders}</legend>
            <Chip pressed={recent === 'this-terminal'} onClick={() => showRecent('this-terminal')}>
              {ordersText.thisTill}
            </Chip>
            <Chip pressed={recent === 'all'} onClick={() => showRecent('all')}>
              {ordersText.allTills}
            </Chip>
          </fieldset>
        )}
        <p role="status" className="ml-auto flex items-center gap-2 text-ink-faint text-meta">
          {busy && <Spinner size={14} />}
          {shownFor !== undefined &&
            !busy &&
            ordersText.found(
              total ?? rows.length,
              total === undefined && (next !== undefined || isIncomplete === true),
            )}
        </p>
      </header>
      <div className="shrink-0 border-line border-b bg-surface">
        <FilterBar />
      </div>
      {failure !== undefined && <Failure failure={failure} />}
      {isIncomplete && (
        <p className="shrink-0 border-line border-b bg-warn-soft px-4 py-2">{ordersText.incomplete}</p>
      )}
      <NotSold />
      {missing.map(({ orderId }) => (
        <MissingOrder key={orderId} orderId={orderId} />
      ))}
      {rows.length > 0 ? (
        <div className="flex min-h-0 grow flex-col bg-surface">
          <OrderList ref={list} rows={rows} />
        </div>
      ) : (
        shownFor !== undefined &&
        !busy &&
        failure === undefined &&
        missing.length === 0 && <Nothing text={shownFor.trim()} isFiltered={isFiltering(filter)} />
      )}
    </div>
  )
}

function Failure({ failure }: { failure: unknown }) {
  const { what, next } = failureSentence(failure)
  return (
    <div className="p-4 pb-0">
      <Callout tone="danger" title={what}>
        {next}
      </Callout>
    </div>
  )
}

/** Lists the seats that match the search but were not sold. */
function NotSold() {
  const notSold = useFinding(state => state.found.notSold)
  const timeZone = useTimeZone()
  if (notSold.length === 0) return null
  return (
    <ul className="grid shrink-0 gap-0.5 border-line border-b bg-sunken px-4 py-2 text-ink-soft">
      {notSold.map(({ eventId, eventName, eventStart, placeLabel, state, agency }) => (
        <li key={`${eventId} ${placeLabel}`}>
          <span className="font-[550]">{named(eventName)}</span>
          {`, ${dayAndTime(eventStart, venueNow(), timeZone)}: `}
          {agency
            ? ordersText.notSold.inQuota(named(placeLabel), agency)
            : ordersText.notSold[state](named(placeLabel))}
        </li>
      ))}
    </ul>
  )
}

/** Text this long without spaces is a scanned ticket code, so it cannot contain a typo. */
const scannedLength = 60

function Nothing({ text, isFiltered }: { text: string; isFiltered: boolean }) {
  const isScanned = text.length > scannedLength && !text.includes(' ')
  const lostHint = useLostHint(text, isScanned)
  if (isFiltered)
    return (
      <Empty icon={<ScanSearch size={28} strokeWidth={1.5} aria-hidden />} title={ordersText.filter.nothing}>
        {ordersText.filter.nothingHint}
      </Empty>
    )
  if (text === '')
    return (
      <Empty icon={<Inbox size={28} strokeWidth={1.5} aria-hidden />} title={ordersText.nothingYet}>
        {ordersText.nothingYetHint}
      </Empty>
    )
  return (
    <Empty icon={<ScanSearch size={28} strokeWidth={1.5} aria-hidden />} title={ordersText.nothing(text)}>
      {isScanned && `${ordersText.nothingScanned} `}
      {lostHint ?? (!isScanned && ordersText.nothingHint)}
    </Empty>
  )
}

export function Empty({ icon, title, children }: { icon: ReactNode; title: string; children: ReactNode }) {
  return (
    <div
      role="status"
      className="grid grow place-content-center justify-items-center gap-0.5 p-6 text-center"
    >
      <span className="mb-1.5 text-ink-off">{icon}</span>
      <p className="text-label">{title}</p>
      <p className="max-w-105 text-ink-faint text-meta">{children}</p>
    </div>
  )
}
