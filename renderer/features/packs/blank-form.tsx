import { type KeyboardEvent, useCallback, useRef, useState } from 'react'
import { folded } from '#shared/base/folded'
import { newId } from '#shared/base/ids'
import { typedMinor } from '#shared/base/money'
import { isRefusal } from '#shared/contract/refusals'
import type { EventSummary } from '#shared/events/contract'
import type { BlankOffer } from '#shared/packs/contract'
import { terminal } from '../../transport'
import { Callout } from '../../ui/banner'
import { Button } from '../../ui/button'
import { FailureCallout } from '../../ui/failure-callout'
import { TextField } from '../../ui/field'
import { keysWaitFor } from '../../ui/next-screen'
import { Select } from '../../ui/select'
import { formatMoney, named } from '../../ui/text'
import { laterText } from '../../ui/text/later'
import { useAction } from '../../ui/use-action'
import { useOwnKeys } from '../../ui/use-own-keys'
import { useAnswer } from '../customers/use-answer'

const text = laterText.packsText.blanks
const empty = { number: '', seat: '', area: '', price: '', typedPrice: '' }
const keyOf = ({ choice }: BlankOffer) => `${choice.areaId} ${choice.ticketType} ${choice.priceType}`

/** The areas that have the typed place, the prices in the chosen or only one, and the typed, chosen or first of these. */
function narrowed(
  offers: readonly BlankOffer[],
  currency: string,
  { area, price, typedPrice }: typeof empty,
) {
  const areas = new Map(offers.map(own => [own.choice.areaId, own.areaName]))
  const prices = offers.filter(own => areas.size === 1 || own.choice.areaId === area)
  const isTyped = (own: BlankOffer) =>
    own.totalMinor === typedMinor(typedPrice, currency) ||
    (folded(typedPrice) !== '' && folded(named(own.priceName)).startsWith(folded(typedPrice)))
  const meant = typedPrice ? prices.find(isTyped) : (prices.find(own => keyOf(own) === price) ?? prices[0])
  return { areas, prices, meant }
}

export function BlankForm({
  event: { eventId, currency },
}: {
  event: Pick<EventSummary, 'eventId' | 'currency'>
}) {
  const [draft, setDraft] = useState(empty)
  const { number, seat } = draft
  const [said, setSaid] = useState<{ tone: 'ok' | 'warn'; title: string }>()
  const ask = useCallback(() => terminal.packs.offers({ eventId, seat }), [eventId, seat])
  const offers = useAnswer(ask).answer?.offers ?? []
  const { areas, prices, meant } = narrowed(offers, currency, draft)
  /** The order of each blank whose outcome is not known, so that another try is the same booking. */
  const unanswered = useRef(new Map<number, string>()).current
  const edit = (field: keyof typeof empty) => (value: string) =>
    setDraft(before => ({ ...before, [field]: value }))
  const fieldOf = (name: keyof typeof empty) => root.current?.querySelector<HTMLElement>(`[name=${name}]`)
  /** After a message, or after `Tab`, typing begins a new price. */
  const isPriceBegun = useRef(false)
  function tell(tone: 'ok' | 'warn', title: string, next: keyof typeof empty) {
    setSaid({ tone, title })
    isPriceBegun.current = false
    fieldOf(next)?.focus()
  }

  const { state, run } = useAction(async (method: 'cash' | 'card') => {
    setSaid(undefined)
    if (!/^[1-9]\d{0,4}$/.test(number.trim())) return tell('warn', text.noNumber, 'number')
    // Enter may come before the offers for the last letter.
    const now = (await ask()).offers
    const fitting = narrowed(now, currency, draft)
    const choice = fitting.meant?.choice
    if (!choice && fitting.prices.length > 0) return tell('warn', text.noPrice(draft.typedPrice), 'price')
    if (!choice)
      return now.length > 0 ? tell('warn', text.whichArea, 'area') : tell('warn', text.noSeat, 'seat')
    const blank = Number(number)
    const orderId = unanswered.get(blank) ?? newId()
    unanswered.set(blank, orderId)
    const made = await terminal.packs
      .enter({ eventId, orderId, blank, choice, method })
      .catch((failure: unknown) => {
        if (isRefusal(failure) && failure.code !== 'OUTCOME_UNKNOWN') unanswered.delete(blank)
        root.current?.querySelector('input')?.select()
        throw failure
      })
    unanswered.delete(blank)
    setDraft(empty)
    tell(
      made.hasPlace ? 'ok' : 'warn',
      (made.isDueBack ? text.dueBack : made.hasPlace ? text.seated : text.clashed)(blank, made.number),
      'number',
    )
  })
  const book = (method: 'cash' | 'card') => keysWaitFor(run(method))
  const root = useOwnKeys<HTMLDivElement>({
    Enter: (): void =>
      document.activeElement === fieldOf('number') ? fieldOf('seat')?.focus() : book('cash'),
    F9: (): void => book('card'),
  })

  /** The list itself would find a price only by its currency's sign. */
  function typePrice(event: KeyboardEvent) {
    if (event.key === 'Tab') isPriceBegun.current = false
    const isErasing = event.key === 'Backspace'
    if (event.ctrlKey || event.altKey || event.metaKey || !(isErasing || /^\S$/.test(event.key))) return
    event.preventDefault()
    edit('typedPrice')(isErasing ? '' : (isPriceBegun.current ? draft.typedPrice : '') + event.key)
    isPriceBegun.current = true
  }

  const areaOptions = [...areas].map(([value, name]) => ({ value, label: named(name) }))
  const priceOptions = prices.map(own => ({
    value: keyOf(own),
    label: `${formatMoney(own.totalMinor, currency)} ${[...new Set([own.priceName, own.ticketName])].map(part => named(part)).join(', ')}`,
  }))
  return (
    <div ref={root} className="grid shrink-0 gap-2 px-4 py-3">
      <div className="grid grid-cols-[4rem_6.5rem_minmax(0,2fr)_minmax(0,3fr)] gap-2">
        <TextField
          name="number"
          autoFocus
          inputMode="numeric"
          autoComplete="off"
          label={text.blank}
          value={number}
          onValue={edit('number')}
        />
        <TextField
          name="seat"
          maxLength={40}
          autoComplete="off"
          label={text.seat}
          value={seat}
          onValue={edit('seat')}
        />
        <Select
          name="area"
          label={text.area}
          value={prices[0]?.choice.areaId ?? ''}
          options={
            prices.length > 0
              ? areaOptions
              : [{ value: '', label: areas.size > 1 ? text.choose : '' }, ...areaOptions]
          }
          onValue={edit('area')}
        />
        <Select
          name="price"
          label={text.price}
          value={meant ? keyOf(meant) : ''}
          options={meant ? priceOptions : [{ value: '', label: draft.typedPrice }, ...priceOptions]}
          onValue={price => setDraft(before => ({ ...before, price, typedPrice: '' }))}
          onKeyDown={typePrice}
        />
      </div>
      <div className="flex flex-wrap items-center gap-2">
        <Button kind="primary" keys="Enter" onClick={() => book('cash')}>
          {text.cash}
        </Button>
        <Button keys="F9" onClick={() => book('card')}>
          {text.card}
        </Button>
        <span className="text-ink-faint text-meta">{text.hint}</span>
      </div>
      {said && <Callout {...said} />}
      <FailureCallout state={state} />
    </div>
  )
}
