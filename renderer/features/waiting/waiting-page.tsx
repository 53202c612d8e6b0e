import { useEffect, useRef, useState } from 'react'
import type { EventSummary } from '#shared/events/contract'
import { salesEndMs } from '#shared/events/event'
import type { WaitingList, WaitingListRow } from '#shared/waiting/contract'
import { followStates } from '../../stores/follow-states'
import { useTimeZone } from '../../stores/terminal'
import { terminal } from '../../transport'
import { Callout } from '../../ui/banner'
import { Card } from '../../ui/card'
import { dayAndTime, timeOfDay } from '../../ui/dates'
import { FailureCallout } from '../../ui/failure-callout'
import { TextField } from '../../ui/field'
import { KeyedButton } from '../../ui/keyed-button'
import { KeysWait } from '../../ui/next-screen'
import { orderOrigin } from '../../ui/order-origin'
import { askedForm, askedWaitingEntry } from '../../ui/paths'
import { commonText } from '../../ui/text'
import { laterText } from '../../ui/text/later'
import { useAction } from '../../ui/use-action'
import { useNow } from '../../ui/use-now'
import { useOwnKeys } from '../../ui/use-own-keys'
import { BypassForm } from './bypass-form'
import { EntryActions } from './entry-actions'
import { LateGuests } from './late-guests'
import { OfferTime } from './offer-time'
import { entriesFor, WaitingListEntries } from './waiting-list-entries'
import { WaitingListForm } from './waiting-list-form'

const text = laterText.waitingText

export function WaitingPage({ event }: { event: EventSummary }) {
  const { eventId } = event
  const [list, setList] = useState<WaitingList>()
  useEffect(() => followStates(signal => terminal.waiting.list({ eventId }, { signal }), setList), [eventId])
  return list ? <Shown event={event} list={list} /> : <KeysWait />
}

function Shown({ event, list }: { event: EventSummary; list: WaitingList }) {
  const { eventId, currency } = event
  const { wishes: entries, bypass, doorsAt } = list
  const timeZone = useTimeZone()
  const now = useNow(10_000)
  const areDoorsOpen = Date.parse(doorsAt) <= now
  const isOver = event.status === 'cancelled' || salesEndMs(event) <= now
  const served = areDoorsOpen ? text.doorsOpen : text.doorsAhead(dayAndTime(doorsAt, now, timeZone))
  const [form, setForm] = useState<'wish' | WaitingListRow | 'bypass' | undefined>(askedForm('wish'))
  // The selection stays put when the list changes, so that a new offer cannot make the next key act on another customer.
  const [username, choose] = useState(
    askedWaitingEntry() ??
      orderOrigin()?.chosen ??
      (entries.find(({ standing: status }) => status === 'to-call') ?? entries.find(({ offer }) => offer))
        ?.username,
  )
  const [typed, setTyped] = useState('')
  const rows = entriesFor(entries, typed)
  const chosen = rows.find(entry => entry.username === username) ?? (typed && rows[1] ? undefined : rows[0])
  const move = (step: number) => choose((rows[chosen ? rows.indexOf(chosen) + step : 0] ?? chosen)?.username)
  const root = useOwnKeys<HTMLDivElement>(
    form ? {} : { ArrowDown: () => move(1), ArrowUp: () => move(-1), Escape: () => setTyped('') },
  )
  const field = useRef<HTMLInputElement>(null)
  useEffect(() => {
    if (!form) field.current?.focus()
  }, [form])
  function type(next: string) {
    setTyped(next)
    choose(undefined)
  }
  function showEntered(entered: string) {
    setTyped('')
    choose(entered)
  }
  const ending = useAction(async () => void (await terminal.waiting.endBypass({ eventId })))
  const leave = () => setForm(undefined)
  return (
    <div className="grid min-h-0 grow grid-cols-[minmax(0,1fr)_23rem] grid-rows-1 gap-3">
      <div ref={root} className="flex min-h-0 flex-col gap-2">
        <TextField
          ref={field}
          label={text.search}
          labelShown={false}
          placeholder={text.search}
          autoComplete="off"
          value={typed}
          onValue={type}
        />
        {bypass && (
          <Callout
            tone="warn"
            title={text.bypass.running(bypass.terminalId, timeOfDay(bypass.until, timeZone))}
          />
        )}
        {!isOver && <LateGuests entries={entries} now={now} />}
        <Card className="min-h-0 grow overflow-hidden">
          <WaitingListEntries {...{ list, rows, now, chosen }} onChoose={choose} />
        </Card>
        <div className="flex items-center justify-between gap-3 text-ink-soft text-meta">
          <p>
            {event.left + event.access > 0 && `${commonText.placesLeft(event)}. `}
            {isOver ? text.isOver : served}
          </p>
          {!areDoorsOpen && <OfferTime minutes={list.offerMinutes} />}
        </div>
      </div>
      <div className="-m-1 grid grid-cols-1 content-start gap-2 overflow-y-auto p-1">
        {form && form !== 'bypass' && (
          <WaitingListForm
            eventId={eventId}
            list={list}
            areDoorsOpen={areDoorsOpen}
            before={form === 'wish' ? undefined : form}
            onEntered={showEntered}
            onLeave={leave}
          />
        )}
        {form === 'bypass' && <BypassForm eventId={eventId} chosen={chosen} onLeave={leave} />}
        {!form && (
          <>
            <KeyedButton kind="primary" keys="Alt+N" onPress={() => setForm('wish')}>
              {text.acts.add}
            </KeyedButton>
            {chosen && (
              <EntryActions
                key={chosen.username}
                eventId={eventId}
                currency={currency}
                entry={chosen}
                onAct={() => field.current?.select()}
                onAmend={() => setForm(chosen)}
              />
            )}
            {(chosen ?? bypass) && (
              <KeyedButton
                keys="Alt+S"
                busy={ending.busy}
                onPress={() => (bypass ? ending.run() : setForm('bypass'))}
              >
                {bypass ? text.bypass.end : text.bypass.title}
              </KeyedButton>
            )}
            <FailureCallout state={ending.state} />
          </>
        )}
      </div>
    </div>
  )
}
