import { Link, useParams } from 'wouter'
import type { Concerned } from '#shared/cancelling/contract'
import type { EventSummary } from '#shared/events/contract'
import { sum } from '#shared/orders/worth'
import { mayCall } from '#shared/users/roles'
import { useUser } from '../../stores/session'
import { useTimeZone } from '../../stores/terminal'
import { Callout } from '../../ui/banner'
import { venueNow } from '../../ui/dates'
import { FailureCallout } from '../../ui/failure-callout'
import { KeysWait } from '../../ui/next-screen'
import { Page } from '../../ui/page'
import { circularPath } from '../../ui/paths'
import { count, formatMoney } from '../../ui/text'
import { laterText } from '../../ui/text/later'
import { methodLabel } from '../../ui/text/method-names'
import { Tiles } from '../../ui/tiles'
import { whenOf } from '../events/production/overlap-question'
import { performancePath } from '../moves/targets'
import { BackLink } from '../settings/parts/back-link'
import { Decision } from './decision'
import { GuestLists } from './guest-lists'
import { owedOf, sumsOf } from './lists'
import { StripeRefunds } from './stripe-refunds'
import { useConcerned } from './use-concerned'

const text = laterText.cancellingText
const againMs = 5_000

export function CancellingTopic({ event }: { event: EventSummary }) {
  return <Cancelling {...useConcerned(event.eventId, againMs)} />
}

/** The same page under Manage, which also covers past performances. */
export function CancellingPage() {
  const { eventId } = useParams<{ eventId: string }>()
  const timeZone = useTimeZone()
  const read = useConcerned(eventId, againMs)
  const event = read.answer?.event
  return (
    <Page
      title={event?.name ?? text.title}
      intro={event && `${whenOf(event, timeZone)} · ${event.location}`}
      before={<BackLink href={`/manage/events/${eventId}`} label={text.back} />}
    >
      <Cancelling {...read} />
    </Page>
  )
}

function Cancelling({ answer, state, run }: ReturnType<typeof useConcerned>) {
  const isManager = mayCall('manager', useUser()?.role)
  if (!answer) return state.status === 'failed' ? <FailureCallout state={state} /> : <KeysWait />
  return (
    <div className="-m-1 flex min-h-0 grow flex-col gap-3 overflow-y-auto p-1 print:block print:overflow-visible">
      <div className="grid gap-3 print:hidden">
        <FailureCallout state={state} />
        <Standing concerned={answer} isManager={isManager} />
        <Figures concerned={answer} />
        {(answer.event.cancellation || answer.event.postponement) && (
          <StripeRefunds concerned={answer} isManager={isManager} onChanged={run} />
        )}
        {isManager && !answer.event.cancellation && <Decision concerned={answer} onDone={run} />}
        {isManager && (answer.event.cancellation || answer.event.postponement) && (
          <Link
            href={circularPath(answer.event.eventId)}
            className="justify-self-start text-accent underline"
          >
            {laterText.circularText.title}
          </Link>
        )}
      </div>
      <GuestLists concerned={answer} isManager={isManager} onChanged={run} />
    </div>
  )
}

function Standing({
  concerned: { event, parties },
  isManager,
}: {
  concerned: Concerned
  isManager: boolean
}) {
  const timeZone = useTimeZone()
  const { standing } = text
  const { cancellation, postponement } = event
  const left = parties.filter(({ state }) =>
    ['has-tickets', 'no-place', 'reserved', 'paying'].includes(state),
  )
  const doubleSales = parties.filter(({ state }) => state === 'no-place').length
  if (cancellation)
    return (
      <Callout tone="warn" title={cancellation.done ? standing.done : standing.going(left.length)}>
        {left.some(({ state }) => state === 'paying') ? standing.waitsForCard : standing.next}
      </Callout>
    )
  if (!postponement) return !isManager && <p className="text-ink-soft">{standing.managerOnly}</p>
  return (
    <Callout
      tone="ok"
      title={standing.postponed(whenOf({ start: postponement.from }, timeZone), whenOf(event, timeZone))}
    >
      {venueNow() < Date.parse(event.doors ?? event.start) ? standing.stayValid : standing.tooLate}{' '}
      {doubleSales > 0 && <strong>{standing.clashes(doubleSales)}</strong>}{' '}
      {isManager && event.plan && (
        <Link href={performancePath(event.eventId)} className="text-accent underline">
          {standing.otherPlan}
        </Link>
      )}
    </Callout>
  )
}

function Figures({ concerned }: { concerned: Concerned }) {
  const {
    event: { cancellation, currency },
    parties,
  } = concerned
  const { figures } = text
  const counts = parties
    .map(party => (cancellation ? party.tickets - (party.givenUpTickets ?? 0) : party.keptTickets))
    .filter(n => n > 0)
  const reserved = sum(parties.map(party => (party.state === 'reserved' ? party.keptTickets : 0)))
  const { openMinor, cashMinor, bankMinor, giftMinor, elsewhereMinor, ownMethods, paidMinor } =
    sumsOf(concerned)
  const tile = (name: string, minor: number) => ({ name, value: formatMoney(minor, currency) })
  const owed = owedOf(concerned)
  const due = [tile(figures.due, owed.openMinor), tile(figures.cash, owed.cashMinor)]
  const bank = tile(figures.bank, bankMinor)
  const elsewhere = [
    ...ownMethods.map(own => tile(methodLabel(own), own.amountMinor)),
    ...(elsewhereMinor > 0 ? [tile(figures.elsewhere, elsewhereMinor)] : []),
  ]
  const money = cancellation
    ? [...due, bank, ...elsewhere, tile(figures.paid, paidMinor)]
    : [
        tile(figures.taken, openMinor),
        tile(figures.ofItCash, cashMinor),
        ...(owed.orders > 0 ? due : [bank, tile(figures.gift, giftMinor), ...elsewhere]),
      ]
  return (
    <Tiles
      tiles={[{ name: figures.tickets(counts.length, reserved), value: count(sum(counts)) }, ...money]}
    />
  )
}
