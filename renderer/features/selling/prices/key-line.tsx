import { Clock } from 'lucide-react'
import type { ReactNode } from 'react'
import { whyNotOnSale } from '#shared/events/event'
import type { UnmetPrice } from '#shared/events/price-terms'
import { isSamePlace } from '#shared/orders/order-rules'
import { useApprovalRequest, useBill, useCurrentBasket, useNotice, useTill } from '../../../sale/page-till'
import { availabilityIn } from '../../../sale/rules/area-counts'
import { eventAvailability } from '../../../sale/rules/availability'
import type { Bill } from '../../../sale/rules/bill'
import { unmetNotice } from '../../../sale/rules/notices'
import { priceFor, priceKeyCount } from '../../../sale/rules/offers'
import type { PlaceId } from '../../../sale/rules/places'
import { useEvent } from '../../../stores/events'
import { type InventoryFacts, useInventory } from '../../../stores/inventory'
import { inCash, useTimeZone } from '../../../stores/terminal'
import { useStaleSince } from '../../../stores/use-selling'
import { Button } from '../../../ui/button'
import { clockTime, dayAndTime, timeOfDay } from '../../../ui/dates'
import { Kbd } from '../../../ui/kbd'
import { loadedBeside } from '../../../ui/loaded-later'
import { toggleOverlay } from '../../../ui/overlay'
import { counterText, exchangeText, named } from '../../../ui/text'
import { useNow } from '../../../ui/use-now'
import { useIsEnterTaken } from '../../../ui/use-own-keys'
import { useChoice } from '../choice'
import { useDesk, useIsChangePending } from '../desk'
import { openWaitingList } from '../event/waiting-list'
import { hasBegun } from '../events/begun'
import { nextPerformance } from '../events/next-performance'
import { openNextPerformance } from '../keys/commands'
import { keyOf } from '../keys/keys'
import { typedTender } from '../tender/cash'
import { GroupWords } from './group-words'
import { HouseSeatsLeft } from './house-seats-left'
import { NoticeLine } from './notice-line'

const WhatExchangeDoes = loadedBeside('WhatExchangeDoes', () => import('../exchange/words'))

/** An age below this limit is shown in seconds. */
const secondsUntilMs = 120_000

/** Shows the typed input and what Enter will do. A notice replaces this line, so that the layout does not shift. */
export function KeyLine({ inventory }: { inventory: InventoryFacts }) {
  const notice = useNotice(state => state.notice)
  const staleSince = useStaleSince()
  const isBeforeFirst = useIsBeforeFirst()
  const now = useNow(minuteMs)
  if (notice) return <NoticeLine notice={notice} />
  if (staleSince !== undefined) return <StaleLine since={staleSince} />
  if (isBeforeFirst && hasBegun(inventory.event, now)) return <BegunLine inventory={inventory} now={now} />
  return (
    <div className="flex h-9 shrink-0 items-center gap-2 border-line border-t bg-surface px-3 text-ink-soft text-meta">
      <p role="status" className="flex min-w-0 grow items-center gap-1.5 truncate">
        <WhatEnterDoes inventory={inventory} />
      </p>
      <Hint />
    </div>
  )
}

const minuteMs = 60_000

/** Whether nothing has been typed or chosen for the next customer yet. */
function useIsBeforeFirst(): boolean {
  const isTyped = useDesk(({ typed, isWalking }) => typed !== '' || isWalking)
  const isOpen = useTill(({ sale }) => sale.step === 'open')
  return useBill().itemCount === 0 && isOpen && !isTyped
}

function WhatEnterDoes({ inventory }: { inventory: InventoryFacts }): ReactNode {
  const typed = useDesk(state => state.typed)
  const isWalking = useDesk(state => state.isWalking)
  const line = useDesk(state => state.line)
  const sale = useTill(state => state.sale)
  const bill = useBill()
  const isAsking = useApprovalRequest(state => state.asked !== undefined)
  const isForm = useIsEnterTaken()
  const { keys } = counterText
  if (sale.step === 'checking') return counterText.locked.checking
  if (sale.step === 'exchanging' || (bill.exchange && isAsking)) return null
  if (sale.step === 'device' || sale.step === 'settling') return counterText.cardFirst
  if (sale.step === 'not-sold') return <KeyDoes name={keys.enter} what={counterText.moneyIsBack} />
  if (isWalking && !isForm)
    return (
      <>
        <KeyDoes name={keys.enter} what={counterText.takesSeat} />
        <span className="w-1" />
        <KeyDoes name={keys.escape} what={counterText.backToSelling} />
      </>
    )
  if (line) return <WhatLineBecomes line={line} />
  if (bill.unmet) return <WhatIsMissing unmet={bill.unmet} />
  if (bill.exchange && bill.ticketCount > 0 && bill.totalMinor <= 0)
    return !isForm && <KeyDoes name={keys.enter} what={<WhatExchangeDoes bill={bill} />} hasSum />
  if (bill.itemCount > 0) return <WhatEnterSells bill={bill} typed={typed} />
  return typed === '' ? <FirstStep inventory={inventory} /> : <HowMany typed={typed} />
}

function WhatIsMissing({ unmet }: { unmet: UnmetPrice }) {
  const { what, next } = unmetNotice(unmet)
  return (
    <span className="truncate">
      <strong className="font-semibold text-warn">{what}</strong> {next}
    </span>
  )
}

/** Shows the digits that were typed before the first ticket as a ticket count. */
function HowMany({ typed }: { typed: string }) {
  return (
    <>
      <strong className="text-ink text-title">{counterText.times(typed)}</strong>
      <KeyDoes name="F1…F8" what={counterText.addsSoMany} />
    </>
  )
}

/** Text that contains an amount is never truncated. The elements next to it shrink instead. */
function KeyDoes({ name, what, hasSum = false }: { name: string; what: ReactNode; hasSum?: boolean }) {
  return (
    <>
      <Kbd>{name}</Kbd>
      <span className={hasSum ? 'shrink-0' : 'truncate'}>{what}</span>
    </>
  )
}

function WhatEnterSells({ bill, typed }: { bill: Bill; typed: string }) {
  const { totalMinor, currency = '' } = bill
  const tender = typedTender(typed, totalMinor, currency)
  const isForm = useIsEnterTaken()
  const isPending = useIsChangePending()
  if (isPending) return <Kbd>{typed}</Kbd>
  // An open form handles Enter, and shows the hint on its own button.
  if (isForm) return <GroupWords bill={bill} />
  return (
    <>
      {typed !== '' && <Kbd>{typed}</Kbd>}
      <GroupWords bill={bill} />
      {tender.says === 'too-little' && (
        <span className="text-warn">{counterText.missing(tender.missingMinor, currency)}</span>
      )}
      {tender.says === 'enough' && (
        <KeyDoes
          name={counterText.keys.enter}
          hasSum
          what={
            typed === ''
              ? (bill.exchange ? exchangeText.forCash : counterText.sellsForCash)(
                  inCash(totalMinor, currency),
                  currency,
                )
              : counterText.takesCash(tender.tenderedMinor, tender.changeMinor, currency)
          }
        />
      )}
    </>
  )
}

/** The hint shown while the basket is empty. */
function FirstStep({ inventory }: { inventory: InventoryFacts }): ReactNode {
  const { chosen, keys } = useChoice(inventory)
  const usual = chosen && priceFor(chosen.type)
  const at = keys.findIndex(key => key.priceType === usual?.priceType)
  const first = keys[at]
  const keyName = at < priceKeyCount ? `F${at + 1}` : keyOf('morePrices')
  const event = useEvent(inventory.event.eventId)
  const isGone = useInventory(
    state => state.status === 'shown' && chosen && availabilityIn(state.inventory, [chosen.type]).left === 0,
  )
  if (event && eventAvailability(event) === 'sold-out')
    return (
      <>
        <Button size="small" keys={keyOf('waiting')} onClick={openWaitingList}>
          {counterText.commands.waiting}
        </Button>
        <HouseSeatsLeft>
          <span className="truncate">
            {event.access ? counterText.onlyAccess(keyOf('accessible')) : counterText.soldOutHint}
          </span>
        </HouseSeatsLeft>
      </>
    )
  if (!chosen || !first) return null
  if (isGone) return <KeyDoes name="PageDown" what={counterText.otherThanGone(named(chosen.type.name))} />
  if (chosen.type.sells.by === 'area')
    return <KeyDoes name={keyName} what={counterText.addsOne(named(first.name), named(chosen.type.name))} />
  return (
    <>
      <KeyDoes name={keyName} what={counterText.holdsBest(named(first.name), named(chosen.type.name))} />
      <span className="text-ink-faint">{counterText.orClickSeats}</span>
    </>
  )
}

/** The keyboard hints shown while a seat in the basket is selected. */
function WhatLineBecomes({ line }: { line: PlaceId }) {
  const seat = useCurrentBasket()?.lines.find(candidate => isSamePlace(candidate, line))
  const { keys } = counterText
  return (
    <>
      <strong className="shrink-0 font-semibold text-ink">{seat && named(seat.placeLabel)}</strong>
      <KeyDoes name={seat?.season ? keyOf('reprice') : 'F1…F8'} what={counterText.retypes} />
      <KeyDoes name={keys.delete} what={counterText.givesBack} />
    </>
  )
}

function Hint() {
  const isWalking = useDesk(state => state.isWalking)
  const hasSomething = useTill(
    ({ picks, basketId, sale }) => sale.step === 'open' && (picks.length > 0 || basketId !== undefined),
  )
  const line = useDesk(state => state.line)
  if (isWalking || line) return null
  if (!hasSomething)
    return (
      <p className="flex shrink-0 items-center gap-1.5 text-ink-faint">
        <AllKeys />
      </p>
    )
  return (
    <p className="flex shrink-0 items-center gap-1.5 text-ink-faint">
      <span className="key-tip flex items-center gap-1.5 pr-2.5 narrow:hidden">
        <Kbd>{counterText.keys.shift}</Kbd>
        {counterText.takesAway}
      </span>
      <AllKeys />
    </p>
  )
}

function AllKeys() {
  return (
    <button
      type="button"
      className="flex items-center gap-1.5 rounded-key hover:text-ink"
      onClick={() => toggleOverlay('keys')}
    >
      <Kbd>?</Kbd>
      {counterText.allKeys}
    </button>
  )
}

/** Shows the age of the data on screen. `since` is an instant or a time in epoch milliseconds. */
function StaleLine({ since }: { since: string | number }) {
  const now = useNow(1_000)
  const timeZone = useTimeZone()
  const ageMs = Math.max(0, now - (typeof since === 'string' ? Date.parse(since) : since))
  return (
    <div
      role="status"
      className="flex h-9 shrink-0 items-center gap-2 border-warn-line border-t bg-warn-soft px-3 text-meta"
    >
      <Clock size={16} aria-hidden className="shrink-0 text-warn" />
      <p className="truncate">
        <strong aria-live="off" className="font-semibold text-warn">
          {ageMs < secondsUntilMs
            ? counterText.synced(Math.round(ageMs / 1_000))
            : counterText.syncedBefore(clockTime(since, timeZone))}
        </strong>{' '}
        {counterText.staleWhy}
      </p>
    </div>
  )
}

/** Until the first ticket is added, warns that the performance has begun and offers the next performance. */
function BegunLine({ inventory: { event, ticketTypes }, now }: { inventory: InventoryFacts; now: number }) {
  const timeZone = useTimeZone()
  const next = nextPerformance(now)
  const { begun } = counterText
  const minutes = Math.floor((now - Date.parse(event.start)) / 60_000)
  const isSelling = ticketTypes.some(type => !whyNotOnSale(event, type, now, timeZone))
  return (
    <div
      role="status"
      className="flex h-9 shrink-0 items-center gap-2 border-warn-line border-t bg-warn-soft px-3 text-meta"
    >
      <Clock size={16} aria-hidden className="shrink-0 text-warn" />
      <p className="min-w-0 grow truncate">
        <strong className="font-semibold text-warn">
          {minutes < 24 * 60
            ? begun.since(timeOfDay(event.start, timeZone), minutes)
            : begun.on(dayAndTime(event.start, now, timeZone))}
        </strong>{' '}
        {isSelling ? begun.allTheSame : `${counterText.whyNot.ended}.`}
      </p>
      {next && (
        <Button size="small" keys={keyOf('next')} onClick={openNextPerformance} className="max-w-80">
          <span className="truncate">
            {begun.next(
              next.name === event.name ? undefined : next.name,
              dayAndTime(next.start, now, timeZone),
            )}
          </span>
        </Button>
      )}
    </div>
  )
}
