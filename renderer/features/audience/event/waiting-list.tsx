import { useState } from 'react'
import type { CustomerWaitingListEntry } from '#shared/audience/contract'
import { placesAtMost } from '#shared/waiting/entry'
import { classes } from '../../../ui/classes'
import { confirmOwnAddress } from '../account/steps'
import { cardLook, Key, Picker } from '../parts/controls'
import { changeLists, useLists } from '../state/customer'
import { useEvents } from '../state/open-window'
import { boxOffice, go, useVisit, useWelcome } from '../state/visit'
import { momentOf, named, text } from '../words'

const look = classes(cardLook, 'grid max-w-[75ch] gap-3 p-4')

/** On an event's page, shows the customer's waiting-list entry, or lets them join the list once the event is sold out. */
export function WaitingList({ eventId }: { eventId: string }) {
  const { sendsCodes, rules } = useWelcome()
  const event = useEvents(state => state.events?.get(eventId))
  const entry = useLists(state => state.wishes.find(own => own.eventId === eventId))
  const most = sendsCodes ? Math.min(rules.reservedAtMost, placesAtMost) : 0
  if (event?.status !== 'on-sale' || (!entry && (event.left > 0 || most === 0))) return null
  return (
    <section aria-label={text.waitingList.title} aria-live="polite" className={look}>
      <h2 className="text-title">{text.waitingList.title}</h2>
      {entry ? <Turn entry={entry} isAtEvent /> : <Join eventId={eventId} most={most} />}
    </section>
  )
}

/** On the account page, shows a card for each waiting list that the customer is on. */
export function OwnTurns({ onlyOffers }: { onlyOffers?: boolean }) {
  const events = useEvents(state => state.events)
  return useLists(state => state.wishes).map(entry => {
    const event = events?.get(entry.eventId)
    return (
      event &&
      (entry.isOffered || !onlyOffers) &&
      event.status !== 'cancelled' && (
        <section key={entry.eventId} className={look}>
          <h2 className="text-title">{text.waitingList.title}</h2>
          <p>
            <bdi className="font-semibold">{named(event.name)}</bdi> {momentOf(event.start)}
          </p>
          <Turn entry={entry} />
        </section>
      )
    )
  })
}

function Join({ eventId, most }: { eventId: string; most: number }) {
  const customer = useVisit(state => state.customer)
  const [count, setCount] = useState(Math.min(2, most))
  function join() {
    if (!customer) go({ is: 'sign-in', eventId })
    else if (customer.isUnconfirmed) void confirmOwnAddress(customer)
    else void changeLists(boxOffice.joinWaitingList({ eventId, count }))
  }
  const say = text.waitingList
  return (
    <>
      <p>{say.what}</p>
      <div className="grid gap-2 sm:flex sm:flex-wrap">
        <Picker
          label={say.howMany}
          value={String(count)}
          options={Array.from({ length: most }, (_, n) => [String(n + 1), text.tickets(n + 1)] as const)}
          onValue={value => setCount(Number(value))}
        />
        <Key kind="primary" onClick={join}>
          {say.join}
        </Key>
      </div>
    </>
  )
}

/** A customer who leaves the list loses their position permanently, so ask for confirmation first. */
function Turn({ entry, isAtEvent }: { entry: CustomerWaitingListEntry; isAtEvent?: boolean }) {
  const { eventId, count, position, isOffered, isAccepted, until } = entry
  const [isAsking, setAsking] = useState(false)
  const say = text.waitingList
  const [standing, leave] = isOffered
    ? [isAccepted ? say.accepted : say.offered, say.decline]
    : [say.waits(position, count), say.leave]
  return (
    <>
      <p className={classes('font-semibold', !isAsking && 'text-ok')}>{isAsking ? say.sure : standing}</p>
      {until && !isAsking && <p>{(isAccepted ? say.collectBy : say.answerBy)(momentOf(until))}</p>}
      <div className="flex flex-wrap gap-2">
        {until && !isAccepted && !isAsking && (
          <Key kind="primary" onClick={() => changeLists(boxOffice.acceptOffer({ eventId }))}>
            {say.accept}
          </Key>
        )}
        {isOffered && isAtEvent && !isAsking && <Key onClick={() => go({ is: 'account' })}>{say.show}</Key>}
        <Key onClick={() => setAsking(!isAsking)}>{isAsking ? say.stay : leave}</Key>
        {isAsking && (
          <Key kind="danger" onClick={() => changeLists(boxOffice.leaveWaitingList({ eventId }))}>
            {say.leaveNow}
          </Key>
        )}
      </div>
    </>
  )
}
