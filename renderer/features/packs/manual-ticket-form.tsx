import { type KeyboardEvent, useCallback, useRef, useState } from 'react'
import { newId } from '#shared/base/ids'
import { typedMinor } from '#shared/base/money'
import { isRefusal } from '#shared/contract/refusals'
import type { EventSummary } from '#shared/events/contract'
import type { EnteredManualTicket } from '#shared/packs/contract'
import { useTerminal } from '../../stores/terminal'
import { terminal } from '../../transport'
import { Callout } from '../../ui/banner'
import { Button } from '../../ui/button'
import { ConfirmPrompt, confirmIfNeeded } from '../../ui/confirm-prompt'
import { FailureCallout } from '../../ui/failure-callout'
import { TextField } from '../../ui/field'
import { keysWaitFor } from '../../ui/next-screen'
import { Select } from '../../ui/select'
import { formatMoney, named } from '../../ui/text'
import { laterText } from '../../ui/text/later'
import { useAction } from '../../ui/use-action'
import { useOwnKeys } from '../../ui/use-own-keys'
import { useAnswer } from '../customers/use-answer'
import { useIsManager } from '../customers/use-is-manager'
import { empty, keyOf, narrowed, withSeat } from './manual-ticket-draft'
import { usePackState } from './use-pack'

const text = laterText.packsText.blanks

export function ManualTicketForm({
  event: { eventId, currency },
  entered,
}: {
  event: Pick<EventSummary, 'eventId' | 'currency'>
  entered: readonly EnteredManualTicket[]
}) {
  const [draft, setDraft] = useState(empty)
  const { number, seat } = draft
  const isManager = useIsManager()
  const standing = useAnswer(
    useCallback(() => terminal.packs.offers({ eventId, seat: '' }), [eventId]),
  ).answer
  const [said, setSaid] = useState<{ tone: 'ok' | 'warn'; title: string }>()
  const ask = useCallback(() => terminal.packs.offers({ eventId, seat }), [eventId, seat])
  const offers = useAnswer(ask).answer?.offers ?? []
  const { areas, prices, meant } = narrowed(offers, currency, draft)
  /** The order id of each manual ticket whose outcome is unknown, so that a retry is idempotent. */
  const unanswered = useRef(new Map<number, string>()).current
  const windows = usePackState(eventId)?.windows ?? []
  const terminalId = useTerminal(state => state.welcome?.terminalId)
  const otherWindowOf = (manualTicket: number) =>
    windows.find(
      window =>
        window.terminalId !== terminalId &&
        window.firstBlank <= manualTicket &&
        manualTicket <= window.lastBlank,
    )?.name
  /** The other box office windows whose manual tickets the user has agreed to enter here. */
  const trusted = useRef(new Set<string>()).current
  const edit = (field: keyof typeof empty) => (value: string) =>
    setDraft(before => ({ ...before, [field]: value }))
  const fieldOf = (name: keyof typeof empty) => root.current?.querySelector<HTMLElement>(`[name=${name}]`)
  /** Typing starts over after a message or `Tab`. */
  const isBegun = useRef(false)
  /** Focuses a field and selects its contents, so that typing replaces them. */
  function goTo(name: keyof typeof empty): void {
    const field = fieldOf(name)
    field?.focus()
    if (field instanceof HTMLInputElement) field.select()
  }
  function tell(tone: 'ok' | 'warn', title: string, next: keyof typeof empty) {
    setSaid({ tone, title })
    isBegun.current = false
    goTo(next)
  }

  const { state, run } = useAction(
    async (method: 'cash' | 'card', paidMinor?: number, isSumMeant?: boolean): Promise<void> => {
      setSaid(undefined)
      if (!/^[1-9]\d{0,4}$/.test(number.trim())) return tell('warn', text.noNumber, 'number')
      // Enter may be pressed before the offers for the last keystroke have loaded.
      const now = (await ask()).offers
      const fitting = narrowed(now, currency, draft)
      const [usual] = fitting.prices
      const offer = paidMinor === undefined ? fitting.meant : usual
      const sumMinor = typedMinor(draft.typedPrice, currency)
      if (!offer && usual && sumMinor && isManager) {
        const listed = `${named(usual.priceName)}, ${formatMoney(usual.totalMinor, currency)}`
        return confirmIfNeeded(text.askSum(formatMoney(sumMinor, currency), listed), () =>
          run(method, sumMinor),
        )
      }
      if (!offer && fitting.prices.length > 0) return tell('warn', text.noPrice(draft.typedPrice), 'price')
      if (!offer && now.length > 0 && fitting.isAreaUnknown)
        return tell('warn', text.noArea(draft.typedArea), 'area')
      if (!offer && now.length > 0)
        return tell('warn', seat.trim() ? text.whichArea : text.whichStanding, 'area')
      if (!offer)
        return tell('warn', /\p{L}.*\d ?[-–,+&] ?\d/u.test(seat) ? text.oneSeat : text.noSeat, 'seat')
      const manualTicket = Number(number)
      const other = otherWindowOf(manualTicket)
      if (other && !trusted.has(other))
        return confirmIfNeeded(
          text.askOtherWindow(manualTicket, other),
          () => trusted.add(other) && run(method, paidMinor),
        )
      // No money was refunded when the ticket was voided, so the drawer still holds the original amount.
      const voided = entered.find(ticket => ticket.blank === manualTicket && ticket.state === 'void')
      const sum = formatMoney(offer.totalMinor, currency)
      if (voided && paidMinor === undefined && voided.totalMinor !== offer.totalMinor && !isSumMeant)
        return confirmIfNeeded(
          text.askOtherSum(manualTicket, formatMoney(voided.totalMinor, currency), sum),
          () => run(method, undefined, true),
        )
      const orderId = unanswered.get(manualTicket) ?? newId()
      unanswered.set(manualTicket, orderId)
      const made = await terminal.packs
        .enter({ eventId, orderId, blank: manualTicket, choice: offer.choice, method, paidMinor })
        .catch((failure: unknown) => {
          if (isRefusal(failure) && failure.code !== 'OUTCOME_UNKNOWN') unanswered.delete(manualTicket)
          // The next input will be for a different manual ticket.
          if (isRefusal(failure, 'BLANK_ENTERED')) setDraft({ ...empty, number })
          root.current?.querySelector('input')?.select()
          throw failure
        })
      unanswered.delete(manualTicket)
      setDraft(empty)
      const outcome = made.isDueBack ? text.dueBack : made.hasPlace ? text.seated : text.clashed
      const paid = `${named(offer.priceName)}, ${formatMoney(paidMinor ?? offer.totalMinor, currency)}.`
      tell(made.hasPlace ? 'ok' : 'warn', `${outcome(manualTicket, made.number)} ${paid}`, 'number')
    },
  )
  const book = (method: 'cash' | 'card') => keysWaitFor(run(method))
  const root = useOwnKeys<HTMLDivElement>({
    Enter: (): void => (document.activeElement === fieldOf('number') ? goTo('seat') : book('cash')),
    F9: (): void => book('card'),
  })

  /** The browser's type-ahead only matches from the start: a price's currency symbol or a section's first word. */
  function typeInto(field: 'typedArea' | 'typedPrice', event: KeyboardEvent) {
    if (event.key === 'Tab') isBegun.current = false
    const isErasing = event.key === 'Backspace'
    const isWriting = event.key.length === 1 && (event.key !== ' ' || isBegun.current)
    if (event.ctrlKey || event.altKey || event.metaKey || !(isErasing || isWriting)) return
    event.preventDefault()
    edit(field)(isErasing ? '' : (isBegun.current ? draft[field] : '') + event.key)
    isBegun.current = true
  }

  const areaOptions = [...areas].map(([value, name]) => ({ value, label: named(name) }))
  const priceOptions = prices.map(price => ({
    value: keyOf(price),
    label: `${formatMoney(price.totalMinor, currency)} ${[...new Set([price.priceName, price.ticketName])].map(part => named(part)).join(', ')}`,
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
          onValue={typed => {
            edit('number')(typed)
            if (!meant) setDraft(before => ({ ...before, typedArea: '', typedPrice: '' }))
          }}
        />
        <TextField
          name="seat"
          maxLength={40}
          autoComplete="off"
          label={text.seat}
          value={seat}
          onValue={typed => setDraft(before => withSeat(before, typed))}
        />
        <Select
          name="area"
          label={text.area}
          value={prices[0]?.choice.areaId ?? ''}
          options={
            prices.length > 0
              ? areaOptions
              : [{ value: '', label: draft.typedArea || (areas.size > 1 ? text.choose : '') }, ...areaOptions]
          }
          onValue={area => setDraft(before => ({ ...before, area, typedArea: '' }))}
          onKeyDown={event => typeInto('typedArea', event)}
        />
        <Select
          name="price"
          label={text.price}
          value={meant ? keyOf(meant) : ''}
          options={meant ? priceOptions : [{ value: '', label: draft.typedPrice }, ...priceOptions]}
          onValue={price => setDraft(before => ({ ...before, price, typedPrice: '' }))}
          onKeyDown={event => typeInto('typedPrice', event)}
        />
      </div>
      <div className="flex flex-wrap items-center gap-2">
        <Button kind="primary" keys="Enter" onClick={() => book('cash')}>
          {text.cash}
        </Button>
        <Button keys="F9" onClick={() => book('card')}>
          {text.card}
        </Button>
        {standing?.offers[0] && <span className="text-ink-faint text-meta">{text.hint}</span>}
      </div>
      <ConfirmPrompt answers={text.answers} />
      {said && <Callout {...said} />}
      <FailureCallout state={state} />
    </div>
  )
}
