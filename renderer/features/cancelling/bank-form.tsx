import { useState } from 'react'
import { bookedAtOnce, type ConcernedParty } from '#shared/cancelling/contract'
import { amountOf } from '#shared/drawers/figures'
import type { Event } from '#shared/events/event'
import { createTryIds } from '../../stores/try-ids'
import { terminal } from '../../transport'
import { Callout } from '../../ui/banner'
import { Button } from '../../ui/button'
import { CheckBox } from '../../ui/check-box'
import { ConfirmPrompt, confirmIfNeeded } from '../../ui/confirm-prompt'
import { FailureCallout } from '../../ui/failure-callout'
import { TextField } from '../../ui/field'
import { reveal } from '../../ui/reveal'
import type { DataTableColumn } from '../../ui/table'
import { formatMoney } from '../../ui/text'
import { laterText } from '../../ui/text/later'
import { useAction } from '../../ui/use-action'
import { dueByBank } from './lists'

const text = laterText.cancellingText.bank
const tries = createTryIds()

interface BankFormProps {
  event: Event
  listed: readonly ConcernedParty[]
  /** The parties that match the search. */
  found: readonly ConcernedParty[]
  /**
   * The ids of the ticked orders. If a till refunds one of them in the meantime, it stays in this list so that the
   * response reports it.
   */
  ticked: readonly string[]
  onTicked(orderIds: readonly string[]): void
  onChanged(): Promise<void>
}

export const tickColumn = (
  ticked: readonly string[],
  onTicked: BankFormProps['onTicked'],
): DataTableColumn<ConcernedParty> => ({
  id: 'tick',
  title: '',
  className: 'w-0',
  cell: ({ orderId, number }) => (
    <input
      type="checkbox"
      aria-label={text.tick(number)}
      checked={ticked.includes(orderId)}
      onChange={({ target }) =>
        onTicked(target.checked ? [...ticked, orderId] : ticked.filter(id => id !== orderId))
      }
      className="block size-4 accent-accent-fill"
    />
  ),
})

/** Records the ticked orders as refunded, once the money has left the bank account. */
export function BankForm({
  event: { eventId, currency },
  listed,
  found,
  ticked,
  onTicked,
  onChanged,
}: BankFormProps) {
  const [reference, setReference] = useState('')
  const [isTried, setTried] = useState(false)
  const [done, setDone] = useState<{ paid: number; paidBefore: string[] }>()
  const isTicked = new Set(ticked)
  const chosen = listed.filter(party => isTicked.has(party.orderId))
  const isMissing = ticked.length === 0 || reference.trim() === ''
  /** Orders hidden by the search keep their ticks. */
  function tickFound(is: boolean) {
    const shown = found.map(party => party.orderId)
    onTicked([...ticked.filter(id => !shown.includes(id)), ...(is ? shown : [])])
  }
  const booking = useAction(async () => {
    const step = { eventId, reference, operationId: tries.idFor([ticked, reference]) }
    const paidBefore: string[] = []
    for (let at = 0; at < ticked.length; at += bookedAtOnce) {
      const orderIds = ticked.slice(at, at + bookedAtOnce)
      paidBefore.push(...(await terminal.cancelling.paidByBank({ ...step, orderIds })).paidBefore)
    }
    tries.done()
    setDone({ paid: ticked.length - paidBefore.length, paidBefore })
    onTicked([])
    setReference('')
    await onChanged()
  })
  return (
    <form
      className="grid gap-2 print:hidden"
      onSubmit={submit => {
        submit.preventDefault()
        setTried(isMissing)
        const sum = formatMoney(amountOf(chosen.flatMap(dueByBank)), currency)
        const hidden = chosen.filter(party => !found.includes(party)).length
        const question = [text.ask(chosen.length, sum), hidden > 0 && text.hidden(hidden)]
          .filter(Boolean)
          .join(' ')
        if (!isMissing) confirmIfNeeded(question, booking.run)
        else
          submit.currentTarget
            .querySelector<HTMLElement>(ticked.length > 0 ? '[name=reference]' : 'input')
            ?.focus()
      }}
    >
      {listed.length + ticked.length > 0 && (
        <div className="flex items-start gap-3">
          <CheckBox
            label={text.all}
            checked={found.length > 0 && found.every(party => isTicked.has(party.orderId))}
            onChecked={tickFound}
          />
          <TextField
            name="reference"
            label={text.reference}
            labelShown={false}
            placeholder={text.reference}
            maxLength={80}
            value={reference}
            error={isTried && isMissing ? text.missing : undefined}
            onValue={setReference}
          />
          <Button type="submit" busy={booking.busy}>
            {text.book}
          </Button>
        </div>
      )}
      <ConfirmPrompt answers={text.answers} />
      <FailureCallout state={booking.state} />
      {done && (
        <div key={JSON.stringify(done)} ref={reveal}>
          <Callout tone={done.paidBefore.length > 0 ? 'warn' : 'ok'} title={text.did(done.paid)}>
            {done.paidBefore.length > 0 && text.paidBefore(done.paidBefore.join(', '))}
          </Callout>
        </div>
      )}
    </form>
  )
}
