import { useEffect, useRef, useState } from 'react'
import { flushSync } from 'react-dom'
import { typedPrice } from '#shared/base/money'
import { isSamePlace } from '#shared/orders/order-rules'
import { basketActs, currentBasket, repricing, useCurrentBasket } from '../../../sale/page-till'
import { useSupervisor } from '../../../stores/approvals'
import { ApprovalFields } from '../../../ui/approval-fields'
import { Button } from '../../../ui/button'
import { TextField } from '../../../ui/field'
import { FormFoot } from '../../../ui/form-foot'
import { useHelpTopic } from '../../../ui/help-topic'
import { MoneyField } from '../../../ui/money-field'
import { amountText, approvalText, basketText, counterText, named } from '../../../ui/text'
import { failureSentence } from '../../../ui/text/failures'
import { useFormAction } from '../../../ui/use-form-action'
import { useDesk } from '../desk'
import { useCounterForm } from '../use-counter-form'
import { closeTool } from './basket-tool'
import { KeepsTyped } from './keeps-typed'

const text = basketText.price

/** Overrides the price of the selected seat or of all tickets. A price of 0 creates a comp. Cashiers need a supervisor's PIN. */
export function PriceForm({ currency }: { currency: string }) {
  useHelpTopic('counter/selling#add-discounts-comps-and-extras')
  const supervisor = useSupervisor('price-changed')
  const chosen = useDesk(({ line }) => line)
  const lines = useCurrentBasket()?.lines ?? []
  const seat = lines.find(line => chosen && isSamePlace(line, chosen))
  const isRepriced = (seat ? [seat] : lines).some(line => line.repriced)

  const [amount, setAmount] = useState(() => amountText(0, currency))
  const [reason, setReason] = useState('')
  const [checked, setChecked] = useState(false)
  const priceMinor = typedPrice(amount, currency)
  const problems = {
    amount: priceMinor === undefined ? text.noAmount : undefined,
    reason: reason.trim() === '' ? text.noReason : undefined,
    pin: supervisor.missing && approvalText.missing[supervisor.missing],
  }

  const field = useRef<HTMLInputElement>(null)
  useEffect(() => field.current?.select(), [])

  const { state, busy, run } = useFormAction(async (toMinor: number | undefined) => {
    const basketId = await basketActs.hold()
    if (basketId === undefined) return
    const held = currentBasket()?.lines ?? []
    const places = seat ? [seat] : held
    const approval = await supervisor.approve(basketId)
    await repricing.reprice({ basketId, places, priceMinor: toMinor, reason: reason.trim(), approval })
    closeTool()
  })
  /** Focus the invalid field, so that a PIN is never typed into the reason field. */
  function showProblems() {
    flushSync(() => setChecked(true))
    form.ref.current?.querySelector<HTMLElement>('[aria-invalid=true]')?.focus()
  }
  const apply = (toMinor: number | undefined) => {
    if (problems.reason || problems.pin) showProblems()
    else void run(toMinor)
  }
  const submit = () => {
    if (problems.amount) showProblems()
    else apply(priceMinor)
  }
  const form = useCounterForm(submit, closeTool)
  const failure = state.status === 'failed' ? failureSentence(state.failure) : undefined
  return (
    <form {...form} aria-label={text.title} className="grid gap-1.5 border-line border-t bg-sunken px-4 py-2">
      <p className="text-label">
        {seat
          ? text.of(named(seat.placeLabel))
          : lines.some(line => line.season)
            ? text.ofAllSeasons
            : text.ofAll}
      </p>
      <div className="grid grid-cols-[--spacing(27)_minmax(0,1fr)] items-start gap-1.5">
        <MoneyField
          ref={field}
          label={text.each}
          currency={currency}
          size="touch"
          value={amount}
          error={checked ? problems.amount : undefined}
          onValue={setAmount}
        />
        <TextField
          label={text.reason}
          size="touch"
          maxLength={300}
          value={reason}
          error={checked ? problems.reason : undefined}
          onValue={setReason}
        />
      </div>
      {supervisor.isNeeded && (
        <ApprovalFields {...supervisor.fields} error={checked && !failure ? problems.pin : undefined} />
      )}
      {(reason !== '' || priceMinor !== 0) && !busy && <KeepsTyped form={form.ref} />}
      <FormFoot failure={failure} onLeave={closeTool}>
        {isRepriced && (
          <Button size="touch" busy={busy} onClick={() => apply(undefined)}>
            {text.listed}
          </Button>
        )}
        <Button type="submit" kind="primary" size="touch" keys={counterText.keys.enter} busy={busy}>
          {priceMinor === 0 ? text.comp : text.set}
        </Button>
      </FormFoot>
    </form>
  )
}
