import { useState } from 'react'
import { useLocation } from 'wouter'
import { calledOffMinor, unplaced } from '#shared/cancelling/called-off'
import { amountOf } from '#shared/drawers/figures'
import { admittedAmong, isSamePlace, keptLines } from '#shared/orders/order-rules'
import { placesBySection } from '../../../sale/rules/row-seats'
import { useSupervisor } from '../../../stores/approvals'
import { useIsEnabled, useTimeZone } from '../../../stores/terminal'
import { terminal } from '../../../transport'
import { dayKey, shortDay, timeOfDay } from '../../../ui/dates'
import { drawGiftCode } from '../../../ui/draw-code'
import { FailureCallout } from '../../../ui/failure-callout'
import { NumberField } from '../../../ui/number-field'
import { orderPath } from '../../../ui/paths'
import { formatMoney } from '../../../ui/text'
import { laterText, ordersText } from '../../../ui/text/later'
import { useAction } from '../../../ui/use-action'
import { useRead } from '../../../ui/use-latest'
import { lossToRebook } from '../rules/rebooking'
import { placesOf } from '../rules/refund'
import { type ActFormProps, Choices, Form, Sum } from './form'
import { runAndLeave, steps } from './steps'

const text = laterText.cancellingText.window

/** The form for returning some or all of the tickets for a postponed performance. */
export function GiveUpForm({ view: { order, postponed = [], used }, chosen, busy, onLeave }: ActFormProps) {
  const { orderId, currency } = order
  const performance = postponed.find(event => event.eventId === chosen[0]?.eventId) ?? postponed[0]
  const lines = [...order.lines, ...unplaced(order)]
    .filter((_, n) => performance?.lines.includes(n))
    .filter(line => chosen.length === 0 || chosen.some(candidate => isSamePlace(candidate, line)))
  const admitted = admittedAmong(lines, used)
  const supervisor = useSupervisor('refund', { admitted })
  if (!performance) return null
  const did = ordersText.did.returned(ordersText.tickets(lines.length))
  const confirm = () =>
    runAndLeave(onLeave, { orderId, act: 'give-up', did }, async ids =>
      terminal.cancelling.giveUp({
        ...ids,
        approval: admitted > 0 ? await supervisor.approve(orderId) : undefined,
        eventId: performance.eventId,
        places: placesOf(lines),
      }),
    )
  return (
    <Form
      title={order.lines.length > 0 ? ordersText.acts['give-up'] : ordersText.placeOrMoney}
      confirm={text.takeBack(lines.length)}
      disabled={lines.length === 0}
      {...(admitted > 0 && { supervisor })}
      {...{ busy, onLeave }}
      onConfirm={confirm}
    >
      <Sum name={ordersText.dueBackSum}>{formatMoney(calledOffMinor(order, lines), currency)}</Sum>
      <p className="text-ink-soft">{order.lines.length > 0 ? text.thenChoose : text.thenPlace}</p>
    </Form>
  )
}

/** Offers the production's other dates, and opens the order that has the new tickets. */
export function OtherDateForm({ view: { order, losses }, onLeave }: ActFormProps) {
  const [, navigate] = useLocation()
  const timeZone = useTimeZone()
  const isExchange = useIsEnabled('entries') && order.lines.length > 0
  const { eventId = '', lostIn = '' } = lossToRebook(order.refunds, losses) ?? {}
  const loss = { orderId: order.orderId, eventId, lostIn }
  const { answer, state, run: readAgain } = useRead(() => terminal.cancelling.otherDates(loss), lostIn)
  const [chosenId, setChosenId] = useState<string>()
  const [day, setDay] = useState('')
  const isHad = (date: { eventId: string }) => keptLines(order).some(line => line.eventId === date.eventId)
  const inTurn = (answer?.dates ?? []).toSorted((a, b) => Number(isHad(a)) - Number(isHad(b)))
  const dates = inTurn.flatMap(({ eventId: value, start, places, seats }) =>
    places === 'none'
      ? []
      : {
          value,
          apart: places === 'apart' && text.sitApart(placesBySection(seats)),
          day: Number(dayKey(start, timeZone).slice(-2)),
          label: `${shortDay(start, timeZone)} ${timeOfDay(start, timeZone)}`,
          hint: [
            ...(isHad({ eventId: value }) ? [text.hasThatDate] : []),
            ordersText.tickets(seats.length),
            `${text.places[places]}: ${placesBySection(seats)}`,
            ...seats.flatMap(seat => (seat.isWheelchair ? text.wheelchair(seat.placeLabel) : [])),
          ].join(' · '),
        },
  )
  const options = dates.filter(date => day.trim() === '' || date.day === Number(day))
  const chosen = options.find(option => option.value === chosenId) ?? options[0]
  const spendsGift = order.refunds.some(refund => refund.operationId === lostIn && refund.method === 'gift')
  const giftEndings = [...new Set(answer?.giftEndings)]
  const rebooking = useAction(async () => {
    if (!chosen) return
    const asked = {
      ...loss,
      toEventId: chosen.value,
      code: drawGiftCode(),
      maySitApart: Boolean(chosen.apart),
      giftEndings,
    }
    const made = await terminal.cancelling.rebook(asked).catch((failure: unknown) => {
      // The seats on offer or the gift cards may have changed.
      void readAgain()
      throw failure
    })
    const due = order.refunds.filter(refund => refund.operationId === lostIn && refund.status === 'due')
    const restMinor = Math.max(0, amountOf(due) - made.totalMinor)
    const step = {
      orderId: made.orderId,
      operationId: '',
      did:
        made.orderId === order.orderId
          ? text.exchanged(order.isForCollection === true)
          : text.rebooked(order.number, restMinor, order.currency),
    }
    steps.store.setState({ is: 'done', step, order: made, checked: false }, true)
    if (made.orderId === order.orderId) onLeave()
    else navigate(orderPath(made.orderId))
  })
  const questions = [chosen?.apart, ...giftEndings.map(text.showsGift)]
  return (
    <Form
      // The first date gets the focus when the dates arrive.
      key={dates.length}
      title={unplaced(order).length > 0 ? ordersText.giveAPlace : ordersText.acts['other-date']}
      confirm={chosen ? text.book(chosen.label) : ordersText.goOn}
      disabled={!chosen}
      question={questions.filter(Boolean).join(' ') || false}
      busy={rebooking.busy}
      onConfirm={() => void rebooking.run()}
      onLeave={onLeave}
    >
      {chosen && (
        <div className="-m-1 max-h-64 overflow-y-auto p-1">
          <Choices
            label={text.date}
            columns={1}
            value={chosen.value}
            options={options}
            onValue={setChosenId}
          />
        </div>
      )}
      {dates.length > 0 && (
        <NumberField
          data-takes-digits
          label={text.dayOfMonth}
          value={day}
          error={chosen ? undefined : text.notThatDay}
          onValue={setDay}
        />
      )}
      {answer && (chosen || dates.length === 0) && (
        <p className="text-ink-soft">
          {chosen ? text.samePrice(isExchange) : answer.dates.length > 0 ? text.noPlaces : text.noDate}
        </p>
      )}
      {chosen && spendsGift && <p className="text-warn">{text.spendsGift}</p>}
      <FailureCallout state={state} />
      <FailureCallout state={rebooking.state} />
    </Form>
  )
}
