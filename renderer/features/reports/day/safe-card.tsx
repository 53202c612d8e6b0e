import { useRef, useState } from 'react'
import { typedMinor } from '#shared/base/money'
import { createTryIds } from '../../../stores/try-ids'
import { terminal } from '../../../transport'
import { ApprovalFields } from '../../../ui/approval-fields'
import { Button } from '../../../ui/button'
import { FailureCallout } from '../../../ui/failure-callout'
import { TextField } from '../../../ui/field'
import { Kbd } from '../../../ui/kbd'
import { MoneyField } from '../../../ui/money-field'
import { dayPageText } from '../../../ui/text/later'
import { useForm } from '../../../ui/use-form'
import { usePageKeys } from '../../../ui/use-page-keys'
import { moneyText } from '../rules/value-text'
import { SumsCard } from '../table/table-card'
import { floatsLeft } from './figures'
import { type DayCardProps, useUsualDay } from './use-day'
import { useWitness } from './use-witness'

const text = dayPageText.safe

/**
 * Shows where the day's cash is and offers to prepare a bank bag. A bag leaves the safe immediately, so this is not
 * offered for past days.
 */
export function SafeCard(props: DayCardProps) {
  const { day } = props
  const { atEndMinor, nowMinor } = day.safe
  const isCurrent = day.day >= useUsualDay().until
  const sums = [
    ...floatsLeft(day).map(([drawer, minor]) => [text.float(drawer), minor] as const),
    ...(day.isOver ? [[text.atEnd, atEndMinor] as const] : []),
    [text.now, nowMinor] as const,
  ]
  return (
    <SumsCard title={text.title} sums={sums} currency={day.currency}>
      {nowMinor < 0 && <p className="px-4 pb-3 text-ink-soft">{text.belowZero}</p>}
      {isCurrent && <BankBag {...props} />}
    </SumsCard>
  )
}

function BankBag({ day: { currency, safe, movements }, onChanged }: DayCardProps) {
  const [ids] = useState(createTryIds)
  const witnessOf = useWitness()
  const minorOf = (amount: string) => typedMinor(amount, currency) ?? 0
  const form = useForm({
    blank: () => ({ amount: '', bag: '', witness: { username: '', pin: '' } }),
    problemsOf: ({ amount, bag }) => ({
      ...(minorOf(amount) > safe.nowMinor && { amount: text.tooMuch }),
      ...(minorOf(amount) <= 0 && { amount: text.noAmount }),
      ...(!bag.trim() && { bag: text.noBag }),
    }),
    async send({ amount, bag, witness }) {
      const moved = { kind: 'bank-bag', amountMinor: minorOf(amount), currency, reason: bag } as const
      const witnessed = witnessOf(moved.amountMinor, witness)
      const { number } = await terminal.drawers.move({
        ...moved,
        operationId: ids.idFor(moved),
        ...(witnessed && { witness: witnessed.value }),
      })
      ids.done()
      onChanged()
      return { ...moved, number }
    },
  })
  const witnessFields = witnessOf(minorOf(form.draft.amount), form.draft.witness)
  const isReversed = movements.some(({ reverses }) => reverses === form.made?.number)
  const fields = useRef<HTMLFormElement>(null)
  usePageKeys({ 'Alt+B': () => fields.current?.querySelector('input')?.focus() })
  return (
    <form
      ref={fields}
      aria-label={text.bag}
      noValidate
      onSubmit={form.submit}
      className="grid gap-2 border-line border-t px-4 py-3 print:hidden"
    >
      <h3 className="flex items-center gap-2 text-label">
        {text.bag} <Kbd>Alt+B</Kbd>
      </h3>
      <div className="grid grid-cols-2 items-start gap-2">
        <MoneyField label={text.amount} currency={currency} {...form.field('amount')} />
        <TextField label={text.bagNumber} maxLength={300} autoComplete="off" {...form.field('bag')} />
      </div>
      {witnessFields && <ApprovalFields {...witnessFields} onValue={witness => form.set({ witness })} />}
      <FailureCallout state={form.action.state} />
      <div className="flex items-center justify-between gap-3">
        <p role="status" className="text-ok">
          {form.made && !isReversed && text.made(moneyText(form.made.amountMinor, currency))}
        </p>
        <Button type="submit" keys="Enter" busy={form.action.busy}>
          {text.make}
        </Button>
      </div>
    </form>
  )
}
