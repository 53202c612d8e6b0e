import { useState } from 'react'
import { useTimeZone } from '../../../stores/terminal'
import { terminal } from '../../../transport'
import { dayAndTime } from '../../../ui/dates'
import { ordersText } from '../../../ui/text/later'
import { laterEnds } from '../rules/later-ends'
import type { ActFormProps } from './act-form-props'
import { Choices, Form } from './form'
import { leaveWhenDone, steps } from './steps'

/** Extends a reservation to one of the commonly requested times. */
export function ExtendForm({ view: { order }, busy, onLeave }: ActFormProps) {
  const { orderId, reservedUntil, lines } = order
  const timeZone = useTimeZone()
  const [openedAt] = useState(() => Date.now())
  const endMs = Math.max(Date.parse(reservedUntil ?? ''), openedAt)
  const startMs = Math.min(...lines.map(({ eventStart }) => Date.parse(eventStart)))
  const ends = laterEnds(endMs, startMs)
  const [chosen, setChosen] = useState<string | undefined>(ends[0]?.value)
  const end = ends.find(({ value }) => value === chosen)

  function confirm() {
    if (!end) return
    const until = new Date(end.atMs).toISOString()
    void steps
      .run({ orderId, act: 'extend', did: ordersText.did.extend }, ids =>
        terminal.orders.extendReservation({ ...ids, until }),
      )
      .then(leaveWhenDone(onLeave))
  }

  return (
    <Form
      title={ordersText.acts.extend}
      confirm={ordersText.confirm.extend}
      disabled={!end}
      {...{ busy, onLeave }}
      onConfirm={confirm}
    >
      <Choices
        label={ordersText.until}
        columns={1}
        value={chosen}
        options={ends.map(({ value, atMs }) => ({
          value,
          label: ordersText.untilQuick[value],
          hint: dayAndTime(atMs, openedAt, timeZone),
        }))}
        onValue={setChosen}
      />
    </Form>
  )
}
