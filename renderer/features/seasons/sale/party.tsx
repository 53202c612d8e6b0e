import { X } from 'lucide-react'
import { useEffect, useState } from 'react'
import { useLocation } from 'wouter'
import { isRefusal } from '#shared/contract/refusals'
import { sum } from '#shared/orders/worth'
import type { SeasonProposal } from '#shared/seasons/contract'
import { datesIn, type Package } from '#shared/seasons/package'
import { basketActs, notify, useTill } from '../../../sale/page-till'
import { useEvents } from '../../../stores/events'
import { useTimeZone } from '../../../stores/terminal'
import { terminal } from '../../../transport'
import { Callout } from '../../../ui/banner'
import { Button, IconButton } from '../../../ui/button'
import { CheckBox } from '../../../ui/check-box'
import { shortDay, venueNow } from '../../../ui/dates'
import { FailureCallout } from '../../../ui/failure-callout'
import { Kbd } from '../../../ui/kbd'
import { counterTaskPath } from '../../../ui/paths'
import { Select } from '../../../ui/select'
import { counterText, formatMoney, named } from '../../../ui/text'
import { seasonsText } from '../../../ui/text/later'
import { useAction } from '../../../ui/use-action'
import { usePageKeys } from '../../../ui/use-page-keys'
import { toggleTool } from '../../selling/basket/basket-tool'
import { Prices } from './prices'
import type { SeasonTicketDraft } from './use-request'

const text = seasonsText.sale
const priceKeys = ['F1', 'F2', 'F3', 'F4', 'F5', 'F6', 'F7', 'F8'] as const

/** Lists the subscribers with their seats and prices, and adds their tickets to the counter's basket. */
export function Party({
  pack,
  wished,
  listed,
}: {
  pack: Package
  wished: SeasonTicketDraft
  listed: string[]
}) {
  const { request, shown, isCurrent, failed, hasDates, refused, refuse, removeAt, setZone, times, setTimes } =
    wished
  const [, navigate] = useLocation()
  const [isOnCard, setOnCard] = useState(false)
  // If Enter is pressed before the seats have been found, the action is deferred until they are.
  const [isWanted, setWanted] = useState(false)
  function add(priceType: string) {
    wished.add(priceType, Number(times) || 1)
    setTimes('')
  }
  const kinds = [...new Map(pack.prices.map(price => [price.priceType, price.priceName]))]
  // Each price type uses the same key as at the counter.
  const inKeyOrder = [...new Set([...listed, ...new Map(kinds).keys()])]
  const keyOf = (priceType: string) => priceKeys[inKeyOrder.indexOf(priceType)]
  const zones = [...new Set(pack.prices.map(({ zone }) => zone))]
  function nextZone(by: number) {
    const at = zones.indexOf(request.zone ?? shown?.people[0]?.zone ?? '')
    setZone(zones.at((at + by) % zones.length) ?? '')
  }
  const hold = useAction(async () => {
    const basket = await basketActs
      .add(ids => terminal.seasons.hold({ ...request, ...ids, isOnCard, seen: shown }))
      .catch((failure: unknown) => wished.again().then(() => Promise.reject(failure)))
    const eventId = basket?.lines.findLast(line => line.season)?.eventId
    if (!eventId) return
    // Clear any earlier notice. Otherwise, pressing Enter to pay would accept the notice's offer instead.
    notify(undefined)
    navigate(counterTaskPath(wished.map?.eventId ?? eventId))
    // Renewals are linked to the buyer, so ask who the buyer is.
    if (!useTill.getState().buyer) toggleTool('buyer')
  })
  const canHold = hasDates && request.priceTypes.length > 0 && !failed
  useEffect(() => {
    if (!isWanted || (canHold && !isCurrent)) return
    setWanted(false)
    if (canHold) void hold.run()
  })
  usePageKeys({
    ...Object.fromEntries(priceKeys.map(key => [key, () => refuse(text.noPrice(key))])),
    ...Object.fromEntries(['Ctrl+D', 'Alt+U', 'F9', 'F10'].map(key => [key, () => refuse(text.basketFirst)])),
    'Alt+W': () => refuse(text.wheelchair),
    ...Object.fromEntries(
      kinds
        .filter(([priceType]) => keyOf(priceType))
        .flatMap(([priceType]) => [
          [keyOf(priceType), () => add(priceType)],
          [`Shift+${keyOf(priceType)}`, () => removeAt(request.priceTypes.lastIndexOf(priceType))],
        ]),
    ),
    ...Object.fromEntries(
      [...'0123456789'].map(digit => [digit, () => setTimes(now => (now + digit).slice(0, 3))]),
    ),
    Backspace: times !== '' && (() => setTimes('')),
    PageDown: () => nextZone(1),
    PageUp: () => nextZone(-1),
    'Alt+K': () => setOnCard(!isOnCard),
    Enter: () => hold.busy || setWanted(true),
  })
  const money = (minor: number) => formatMoney(minor, pack.currency)
  const people = shown?.people ?? []
  const totalMinor = sum(people.map(person => person.priceMinor))
  const savedMinor = sum(people.map(person => person.singlesMinor)) - totalMinor
  const isTaken = hold.state.status === 'failed' && isRefusal(hold.state.failure, 'SEAT_TAKEN')
  return (
    <aside aria-label={text.people} className="flex min-h-0 flex-col border-line border-l bg-surface">
      <div className="grid gap-2 p-3">
        <div className="grid grid-cols-2 narrow:grid-cols-1 gap-1.5">
          {kinds.map(([priceType, priceName]) => (
            <Button key={priceType} size="touch" keys={keyOf(priceType)} onClick={() => add(priceType)}>
              <span className="truncate">{times ? `${times} × ${named(priceName)}` : named(priceName)}</span>
            </Button>
          ))}
        </div>
        {zones.length > 1 && (
          <Select
            label={text.zone}
            labelShown={false}
            value={request.zone ?? ''}
            options={[
              { value: '', label: request.at ? text.seats.chosen : text.anyZone },
              ...zones.map(value => ({ value, label: named(value) })),
            ]}
            onValue={setZone}
            // Outside this field, the arrow keys select the package.
            onKeyDown={event => event.key.startsWith('Arrow') && event.stopPropagation()}
          />
        )}
      </div>
      <ul className="min-h-0 grow divide-y divide-line overflow-y-auto border-line border-t">
        {!hasDates && <li className="p-3 font-semibold">{text.chooseDates(datesIn(pack))}</li>}
        {request.priceTypes.length === 0 && (
          <li className="grid gap-2 p-3 text-ink-soft">
            {text.addPeople}
            <Prices pack={pack} />
          </li>
        )}
        {[...request.priceTypes.entries()].map(([n, priceType]) => (
          <Person
            key={n}
            name={named(new Map(kinds).get(priceType) ?? '')}
            person={people[n]}
            money={money}
            onRemove={() => removeAt(n)}
          />
        ))}
      </ul>
      <div className="grid gap-2 border-line border-t bg-sunken p-3">
        {isTaken && !failed ? (
          <Callout tone="warn" title={text.taken} />
        ) : (
          <FailureCallout state={failed ?? hold.state} />
        )}
        {refused && <Callout tone="warn" title={refused} />}
        <div className="flex items-center gap-2">
          <CheckBox label={text.onCard} checked={isOnCard} onChecked={setOnCard} />
          <Kbd>Alt+K</Kbd>
        </div>
        <p className="flex items-end justify-between gap-3">
          <span className="text-ink-soft">
            {text.total}
            {savedMinor > 0 && (
              <span className="block text-meta text-ok">{text.saves(money(savedMinor))}</span>
            )}
          </span>
          <output aria-label={text.total} className="text-figure">
            {money(totalMinor)}
          </output>
        </p>
        <Button
          kind="primary"
          size="tender"
          keys="Enter"
          busy={hold.busy}
          disabled={!canHold}
          onClick={() => setWanted(true)}
        >
          {text.toBasket}
        </Button>
      </div>
    </aside>
  )
}

type Proposed = SeasonProposal['people'][number]
const seatText = ({ areaName, placeLabel, kind = 'seat' }: Proposed['seat']) =>
  [[...new Set([areaName, placeLabel])].map(named).join(', '), counterText.seatKind[kind]]
    .filter(Boolean)
    .join(' · ')

function Person(props: {
  name: string
  person: Proposed | undefined
  money(minor: number): string
  onRemove(): void
}) {
  const { name, person, money, onRemove } = props
  const timeZone = useTimeZone()
  const byId = useEvents(state => state.byId)
  return (
    <li className="grid grid-cols-[minmax(0,1fr)_auto_auto] items-center gap-x-2 py-1.5 pr-1 pl-3">
      <span className="min-w-0">
        <span className="block text-label">{person ? seatText(person.seat) : name}</span>
        {person && <span className="block text-ink-soft text-meta">{`${name} · ${named(person.zone)}`}</span>}
      </span>
      <span className="figures text-label">{person && money(person.priceMinor)}</span>
      <IconButton label={text.remove(name)} onClick={onRemove}>
        <X size={16} aria-hidden />
      </IconButton>
      {person?.oddNights.map(odd => (
        <span key={odd.eventId} className="col-span-3 font-semibold text-meta text-warn">
          {text.oddNight(shortDay(byId.get(odd.eventId)?.start ?? venueNow(), timeZone), seatText(odd))}
        </span>
      ))}
    </li>
  )
}
