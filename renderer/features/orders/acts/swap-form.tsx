import { type KeyboardEvent, useRef, useState } from 'react'
import { wheelchairsIn } from '#shared/halls/access'
import type { Order, TicketLine } from '#shared/orders/order'
import { keptLines } from '#shared/orders/order-rules'
import { hasValidTickets } from '#shared/orders/order-states'
import { withAccess } from '../../../sale/rules/row-seats'
import { useSupervisor } from '../../../stores/approvals'
import { terminal } from '../../../transport'
import { Callout } from '../../../ui/banner'
import { Button } from '../../../ui/button'
import { TextField } from '../../../ui/field'
import { named } from '../../../ui/text'
import { failureSentence } from '../../../ui/text/failures'
import { ordersText } from '../../../ui/text/later'
import { useAction } from '../../../ui/use-action'
import { OverCallout } from '../order/callouts'
import { placesOf } from '../rules/refund'
import { ticketKey } from '../rules/ticket-key'
import { type ActFormProps, Choices, Form } from './form'
import { runAndLeave } from './steps'

/** Swaps seats between two customers: a ticket in this order and a ticket of the same kind in another order. */
export function SwapForm({ view: { order, over }, chosen, busy, onLeave }: ActFormProps) {
  const { orderId } = order
  const supervisor = useSupervisor('swap')
  const [mineKey, setMineKey] = useState<string>()
  const [other, setOther] = useState<Order>()
  const [searched, setSearched] = useState('')
  const [theirsKey, setTheirsKey] = useState<string>()
  const mine = chosen.find(line => ticketKey(line) === mineKey) ?? chosen[0]
  const mineOver = over?.filter(({ eventId }) => eventId === mine?.eventId) ?? []
  const fitting = other && mine ? fittingTo(mine, other) : []
  const theirs =
    fitting.find(line => ticketKey(line) === theirsKey) ??
    fitting.find(line => isNamedBy(searched, line)) ??
    fitting[0]
  const takesSpace = mine && theirs && wheelchairsIn([mine, theirs]) === 1
  const loser = takesSpace && (mine.seatKind === 'wheelchair' ? order : other)

  function confirm() {
    if (!mine || !theirs || !other) return
    const [place] = placesOf([mine])
    const [otherPlace] = placesOf([theirs])
    if (!place || !otherPlace) return
    const did = ordersText.did.swap(named(mine.placeLabel), `${named(theirs.placeLabel)}, ${other.number}`)
    runAndLeave(
      onLeave,
      { orderId, act: `swap ${ticketKey(mine)} ${other.orderId} ${ticketKey(theirs)}`, did },
      async ids =>
        terminal.orders.swap({
          ...ids,
          approval: await supervisor.approve(orderId),
          place,
          with: { orderId: other.orderId, place: otherPlace },
        }),
    )
  }

  return (
    <Form
      title={ordersText.acts.swap}
      confirm={ordersText.confirm.swap}
      question={loser ? ordersText.swapTakesSpace(loser.number) : false}
      disabled={!mine || !theirs || mineOver.length > 0}
      {...{ busy, supervisor, onLeave }}
      onConfirm={confirm}
    >
      {!mine && <Callout tone="warn" title={ordersText.chooseOne} />}
      {mine && chosen.length > 1 ? (
        <Choices
          label={ordersText.swapOf}
          columns={1}
          value={ticketKey(mine)}
          options={chosen.map(ticketChoice)}
          onValue={setMineKey}
        />
      ) : (
        mine && (
          <p className="rounded-control bg-sunken px-3 py-2">
            {withAccess(named(mine.placeLabel), [mine])} · {named(mine.priceName)}
          </p>
        )
      )}
      <OverCallout over={mineOver} />
      {mineOver.length === 0 && (
        <FindOther
          mineId={orderId}
          eventId={mine?.eventId}
          onFound={(found, text) => {
            setOther(found)
            setSearched(text)
          }}
        />
      )}
      {other && mine && fitting.length === 0 && (
        <Callout tone="warn" title={ordersText.swapNotTheSame(other.number, named(mine.ticketName))} />
      )}
      {other && theirs && (
        <Choices
          label={ordersText.swapTickets(other.number)}
          columns={1}
          value={ticketKey(theirs)}
          options={fitting.map(ticketChoice)}
          onValue={setTheirsKey}
        />
      )}
      {theirs && <p className="text-ink-soft">{ordersText.swapWhy}</p>}
    </Form>
  )
}

const wordsOf = (text: string): string[] => text.toLowerCase().match(/\p{L}+|\d+/gu) ?? []

/** Whether a search such as `E 13` matches this ticket's seat. */
const isNamedBy = (searched: string, { placeLabel }: TicketLine) =>
  wordsOf(searched).every(word => wordsOf(named(placeLabel)).includes(word))

const ticketChoice = (line: TicketLine) => ({
  value: ticketKey(line),
  label: withAccess(named(line.placeLabel), [line]),
  hint: `${named(line.areaName)} · ${named(line.priceName)}`,
})

/** The tickets in another order that this ticket can be swapped with. */
const fittingTo = (mine: TicketLine, other: Order) =>
  hasValidTickets(other)
    ? keptLines(other).filter(line => line.eventId === mine.eventId && line.ticketType === mine.ticketType)
    : []

/** Finds the other order. The first Enter searches, and the second confirms the form. */
function FindOther(props: {
  mineId: string
  eventId: string | undefined
  onFound(order: Order | undefined, searched: string): void
}) {
  const { mineId, eventId, onFound } = props
  const [text, setText] = useState('')
  const [problem, setProblem] = useState<string>()
  const field = useRef<HTMLInputElement>(null)
  const [foundFor, setFoundFor] = useState<string>()
  const { state, busy, run } = useAction(async () => {
    const wanted = text.trim()
    if (wanted === '') return
    onFound(undefined, '')
    const { rows } = await terminal.orders.find({ of: { by: 'text', text: wanted } })
    const all = rows.filter(({ orderId }) => orderId !== mineId)
    // A seat or a name can match orders for many performances, so prefer orders for this performance.
    const ofEvent = all.filter(({ events }) => events.some(event => event.eventId === eventId))
    const others = ofEvent.length > 0 ? ofEvent : all
    const [row] = others
    if (!row || others.length > 1) {
      setProblem(row ? ordersText.swapSeveral(others.length) : ordersText.swapNone(wanted.slice(0, 40)))
      return
    }
    onFound(await terminal.orders.get({ orderId: row.orderId }), wanted)
    setFoundFor(wanted)
    field.current?.form?.querySelector<HTMLElement>('input[type=password]')?.focus()
  })
  const onKeyDown = (event: KeyboardEvent) => {
    // Once the order has been found, Enter submits the form as usual.
    if (event.key !== 'Enter' || text.trim() === foundFor) return
    event.preventDefault()
    event.stopPropagation()
    void run()
  }
  const failed = state.status === 'failed' ? failureSentence(state.failure).what : undefined
  return (
    <div className="grid grid-cols-[minmax(0,1fr)_auto] items-start gap-1.5">
      <TextField
        ref={field}
        label={ordersText.swapWith}
        data-takes-scans="order"
        data-scan-enters
        data-comes-first
        size="touch"
        maxLength={400}
        value={text}
        onValue={value => {
          setText(value)
          setProblem(undefined)
          setFoundFor(undefined)
        }}
        onKeyDown={onKeyDown}
        error={problem ?? failed}
        hint={ordersText.swapHint}
      />
      <Button size="touch" className="mt-5.5" busy={busy} onClick={() => void run()}>
        {ordersText.swapFind}
      </Button>
    </div>
  )
}
