import { useState } from 'react'
import { terminal } from '../../../transport'
import { TextField } from '../../../ui/field'
import { ordersText } from '../../../ui/text/later'
import type { ActFormProps } from './act-form-props'
import { Form } from './form'
import { leaveWhenDone, steps } from './steps'

/** Edits the order's note, which is visible on every till. */
export function NoteForm({ view: { order }, busy, onLeave }: ActFormProps) {
  const { orderId } = order
  const [seen] = useState(order.note ?? '')
  const [note, setNote] = useState(seen)
  const save = () =>
    void steps
      .run({ orderId, act: 'note', did: ordersText.note.did }, ids =>
        terminal.orders.setNote({ ...ids, note, seen }),
      )
      .then(leaveWhenDone(onLeave))
  return (
    <Form title={ordersText.acts.note} confirm={ordersText.note.save} {...{ busy, onLeave }} onConfirm={save}>
      <TextField
        label={ordersText.note.name}
        hint={ordersText.note.hint}
        size="touch"
        dir="auto"
        maxLength={500}
        value={note}
        onValue={setNote}
      />
    </Form>
  )
}
