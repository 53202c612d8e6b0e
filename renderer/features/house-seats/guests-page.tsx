import { X } from 'lucide-react'
import { useState } from 'react'
import { Link } from 'wouter'
import { answersTo } from '#shared/base/folded'
import { surnameFirst } from '#shared/customers/surname'
import type { EventSummary } from '#shared/events/contract'
import type { Guest } from '#shared/house-seats/contract'
import { guestKey } from '#shared/house-seats/guest-lines'
import { sum } from '#shared/orders/worth'
import { rangesOf } from '#shared/selling/block'
import { mayCall } from '#shared/users/roles'
import { placesBySection } from '../../sale/rules/row-seats'
import { useUser } from '../../stores/session'
import { createTryIds } from '../../stores/try-ids'
import { terminal } from '../../transport'
import { Callout } from '../../ui/banner'
import { IconButton } from '../../ui/button'
import { Card } from '../../ui/card'
import { ConfirmPrompt, confirmIfNeeded } from '../../ui/confirm-prompt'
import { FailureCallout } from '../../ui/failure-callout'
import { TextField } from '../../ui/field'
import { orderPath } from '../../ui/paths'
import { Table } from '../../ui/table'
import { laterText } from '../../ui/text/later'
import { useAction } from '../../ui/use-action'
import { useRead } from '../../ui/use-latest'
import { useNow } from '../../ui/use-now'
import { StateTag } from '../pick-ups/state-tag'
import { usePickUps } from '../pick-ups/use-list'
import { useFigures } from '../waiting/figures'
import { GuestForm } from './guest-form'

const text = laterText.guestListsText
const tries = createTryIds()

/** A performance's guest list in alphabetical order. A manager can add and remove names. */
export function GuestsPage({ event }: { event: EventSummary }) {
  const { eventId, blocked } = event
  const isManager = mayCall('manager', useUser()?.role)
  const nowMs = useNow(15_000)
  const {
    answer,
    state,
    run: read,
  } = useRead(() => terminal.holds.guests({ eventId }), `${blocked} ${nowMs}`)
  const [typed, setTyped] = useState('')
  const isWanted = useFigures(({ lists }) =>
    lists?.some(list => list.eventId === eventId && list.waiting > 0),
  )
  const pickUps = new Map(usePickUps(eventId).value?.rows.map(row => [row.orderId, row]))
  /** Instructions for handling a guest's printed tickets when they become invalid. */
  function aboutPaper({ orderId, name }: Guest) {
    const { state, number = '' } = pickUps.get(orderId) ?? {}
    if (state === 'collected') return text.hasTickets(name)
    return state === 'printed' || state === 'outdated' ? text.hasEnvelope(name, number) : undefined
  }
  const [reminder, setReminder] = useState<string>()
  /** A guest who was given more places later has several orders. */
  const ordersOf = (guest: Guest) =>
    answer?.guests.filter(other => other.isFree && guestKey(other) === guestKey(guest)) ?? []
  const placesOf = (guest: Guest) => ordersOf(guest).flatMap(({ places }) => places)
  const papersOf = (guest: Guest) =>
    [...new Set(ordersOf(guest).flatMap(order => aboutPaper(order) ?? []))].join(' ')
  const striking = useAction(async (guest: Guest) => {
    setReminder(undefined)
    const papers = papersOf(guest)
    for (const { orderId, places, isHoldDue } of ordersOf(guest)) {
      const back = places.map(({ areaId, slot }) => ({ eventId, areaId, slot }))
      await tries.send(terminal.orders.refund, { orderId, places: back, amountMinor: 0 }).finally(read)
      setReminder(papers)
      if (isHoldDue) await tries.send(terminal.blocks.unblock, { eventId, ranges: rangesOf(places) })
    }
  })
  function questionOf(guest: Guest) {
    const held = sum(
      ordersOf(guest).map(order => (order.isHoldDue ? 0 : (order.heldAgain ?? order.places.length))),
    )
    if (held === placesOf(guest).length) return text.askStrike(guest.name)
    return held > 0 ? text.askStrikeInPart(guest.name, held) : text.askStrikeForSale(guest.name)
  }
  const strike = (guest: Guest) =>
    confirmIfNeeded(
      [
        questionOf(guest),
        text.struck(placesOf(guest).length, placesBySection(placesOf(guest))),
        (guest.isHoldOver || guest.isHoldDue) && isWanted && text.othersWait,
        ordersOf(guest).some(({ came }) => came) ? laterText.pickUpsText.areIn : papersOf(guest),
      ]
        .filter(Boolean)
        .join(' '),
      () => striking.run(guest),
    )
  const list = (word: string) => (
    <Card className="min-h-0 min-w-0 grow overflow-hidden">
      <div className="grid gap-2 px-4 py-3">
        <TextField
          label={text.search}
          labelShown={false}
          placeholder={text.search}
          autoFocus={!isManager}
          autoComplete="off"
          value={typed}
          onValue={setTyped}
        />
        <FailureCallout state={state.status === 'failed' ? state : striking.state} />
        {reminder && <Callout tone="warn" title={reminder} />}
        <ConfirmPrompt answers={laterText.houseSeatsText.answers} />
      </div>
      <Table<Guest>
        caption={text.title}
        rows={answer?.guests.filter(({ name, host }) => answersTo(typed || word, `${name} ${host}`)) ?? []}
        rowKey={guest => guest.orderId}
        empty={
          answer ? (
            typed || word ? (
              text.nobodyFound
            ) : (
              text.none
            )
          ) : (
            <span className="animate-appear">{text.reading}</span>
          )
        }
        columns={[
          {
            id: 'name',
            title: text.name,
            cell({ orderId, name, came }) {
              const row = pickUps.get(orderId)
              return (
                <>
                  <Link href={orderPath(orderId)} className="mr-2 text-accent text-label hover:underline">
                    {surnameFirst(name)}
                  </Link>
                  {row && !came && row.state !== 'unprinted' && <StateTag row={row} now={nowMs} />}
                </>
              )
            },
          },
          {
            id: 'host',
            title: text.host,
            cell: ({ host, byName }) => (
              <>
                {host}
                <p className="text-ink-faint text-meta">{text.listedBy(byName)}</p>
              </>
            ),
          },
          {
            id: 'places',
            title: text.places,
            cell: guest => (
              <>
                {guest.came
                  ? laterText.doorText.find.inside(guest.came, guest.places.length)
                  : laterText.houseSeatsText.places(guest.places.length)}
                <p className="text-ink-faint text-meta">{placesBySection(guest.places)}</p>
              </>
            ),
          },
          {
            id: 'strike',
            title: '',
            align: 'end',
            cell: guest =>
              isManager &&
              guest.isFree && (
                <IconButton size="small" label={text.strike(guest.name)} onClick={() => strike(guest)}>
                  <X size={16} aria-hidden />
                </IconButton>
              ),
          },
        ]}
      />
    </Card>
  )
  return (
    <div className="flex min-h-0 grow gap-3">
      {isManager ? (
        <GuestForm event={event} guestsSoFar={answer?.guests ?? []} onDone={read}>
          {list}
        </GuestForm>
      ) : (
        list('')
      )}
    </div>
  )
}
