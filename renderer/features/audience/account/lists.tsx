import { BellOff } from 'lucide-react'
import { useConnection } from '../../../transport'
import { classes } from '../../../ui/classes'
import { useRead } from '../../../ui/use-latest'
import { LimitPicker } from '../event/follow'
import { OwnTurns } from '../event/waiting-list'
import { cardLook, Empty, Key } from '../parts/controls'
import { Columns } from '../parts/form'
import { FoundOrder } from '../parts/found-order'
import { OwnOrder } from '../parts/own-order'
import { TroubleWords } from '../parts/trouble-words'
import { EventCards } from '../programme/event-card'
import { changeLists, useLists } from '../state/customer'
import { keptCodes } from '../state/kept-codes'
import { useEvents } from '../state/open-window'
import { useRefresh } from '../state/refresh'
import { boxOffice } from '../state/visit'
import { troubleOf } from '../troubles'
import { momentOf, named, text } from '../words'

/**
 * The account's orders, plus reservations made in this browser while signed out. Tickets stay visible offline, so that
 * they can be shown at the door.
 */
export function Purchases() {
  const status = useConnection(state => state.status)
  const news = useLists(state => state.messages[0]?.id)
  const offers = useLists(state => state.wishes.map(({ until }) => until).join())
  const { count } = useRefresh()
  const { state, answer } = useRead(() => boxOffice.purchases({}), `${status} ${news} ${offers} ${count}`)
  if (state.status === 'failed' && !answer) return <TroubleWords trouble={troubleOf(state.failure)} />
  const others = keptCodes().filter(code => answer?.orders.every(order => order.code !== code))
  if (answer?.orders.length === 0 && others.length === 0) return <Empty>{text.account.noPurchases}</Empty>
  return (
    <Columns>
      <OwnTurns onlyOffers />
      {answer?.orders.map(order => (
        <OwnOrder key={order.number} order={order} canBeMailed={order.canBeMailed} />
      ))}
      {others.map(code => (
        <FoundOrder key={code} code={code} />
      ))}
    </Columns>
  )
}

/** The customer's upcoming favourites. */
export function Favourites() {
  const events = useEvents(state => state.events)
  const coming = useLists(state => state.favourites).flatMap(eventId => events?.get(eventId) ?? [])
  if (coming.length === 0) return <Empty>{text.account.noFavourites}</Empty>
  return <EventCards events={coming.sort((a, b) => Date.parse(a.start) - Date.parse(b.start))} withDay />
}

const listLook = classes(cardLook, 'grid gap-3 p-4')

/** The customer's notifications and subscriptions. */
export const Notifications = () => (
  <Columns>
    <Messages />
    <Subscriptions />
    <OwnTurns />
  </Columns>
)

function Messages() {
  const messages = useLists(state => state.messages)
  const ids = messages.flatMap(({ id, read }) => (read ? [] : [id])).slice(0, 200)
  const say = text.account
  return (
    <section className={listLook}>
      <h2 className="text-title">{say.messages}</h2>
      {messages.length === 0 && <p className="text-ink-soft">{say.noMessages}</p>}
      {ids.length > 0 && <Key onClick={() => changeLists(boxOffice.markRead({ ids }))}>{say.markRead}</Key>}
      {messages.map(message => (
        <p
          key={message.id}
          className={classes('rounded-control p-3', message.read ? 'bg-sunken' : 'bg-accent-soft')}
        >
          <span className="block text-ink-soft">
            {!message.read && <strong className="text-accent">{say.unread} · </strong>}
            {momentOf(message.at)}
          </span>
          {message.subject && <bdi className="block font-semibold">{message.subject}</bdi>}
          <bdi className="wrap-anywhere whitespace-pre-line">{message.text}</bdi>
        </p>
      ))}
    </section>
  )
}

function Subscriptions() {
  const events = useEvents(state => state.events)
  const coming = useLists(state => state.subscriptions).flatMap(({ eventId, limit }) => {
    const event = events?.get(eventId)
    return event ? [{ ...event, limit }] : []
  })
  const say = text.account
  return (
    <section className={listLook}>
      <h2 className="text-title">{say.subscriptions}</h2>
      {coming.length === 0 && <p className="text-ink-soft">{say.noSubscriptions}</p>}
      {coming.map(({ eventId, name, start, limit }) => (
        <div key={eventId} className="grid grid-cols-[1fr_auto] gap-x-2 gap-y-1">
          <p className="col-span-2">
            <bdi className="font-semibold">{named(name)}</bdi> {momentOf(start)}
          </p>
          <LimitPicker eventId={eventId} limit={limit} />
          <Key
            icon={BellOff}
            aria-label={say.unsubscribe(named(name))}
            onClick={() => changeLists(boxOffice.unsubscribe({ eventId }))}
          />
        </div>
      ))}
    </section>
  )
}
