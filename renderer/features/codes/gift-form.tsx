import { useState } from 'react'
import { id } from '#shared/base/ids'
import { typedMinor } from '#shared/base/money'
import { createTryIds } from '../../stores/try-ids'
import { terminal } from '../../transport'
import { Callout } from '../../ui/banner'
import { Button } from '../../ui/button'
import { Card } from '../../ui/card'
import { drawGiftCode } from '../../ui/draw-code'
import { FailureCallout } from '../../ui/failure-callout'
import { MoneyField } from '../../ui/money-field'
import { formatMoney } from '../../ui/text'
import { codesText } from '../../ui/text/later'
import { useForm } from '../../ui/use-form'
import { CodeField } from './code-field'

const text = codesText.gifts

interface GiftCardDraft {
  code: string
  amount: string
}

const blank = (): GiftCardDraft => ({ code: drawGiftCode(), amount: '' })

/** Issues a gift card, then clears itself for the next one. */
export function GiftForm({ currency, onDone }: { currency: string; onDone(): void }) {
  const [tries] = useState(createTryIds)
  const {
    field,
    set,
    action,
    made: issued,
    submit,
  } = useForm({
    blank,
    problemsOf: draft => problemsOf(draft, currency),
    async send({ code, amount }) {
      const gift = { code: code.trim(), amountMinor: typedMinor(amount.trim(), currency) ?? 0, currency }
      await tries.send(terminal.codes.issueGift, gift)
      onDone()
      return gift
    },
  })
  const amountMinor = typedMinor(field('amount').value.trim(), currency)

  return (
    <Card title={text.newTitle}>
      <form onSubmit={submit} noValidate autoComplete="off" className="grid gap-3 p-4">
        <CodeField {...field('code')} onAnother={() => set({ code: drawGiftCode() })} />
        <MoneyField label={text.amount} {...field('amount')} currency={currency} />
        <FailureCallout state={action.state} />
        {issued && (
          <Callout tone="ok" title={text.issued(issued.code, formatMoney(issued.amountMinor, currency))}>
            {text.issuedHint}
          </Callout>
        )}
        <Button type="submit" kind="primary" busy={action.busy}>
          {amountMinor ? text.issueFor(formatMoney(amountMinor, currency)) : text.issue}
        </Button>
      </form>
    </Card>
  )
}

export function codeProblems(code: string): { code?: string } {
  if (id.safeParse(code.trim()).success) return {}
  return { code: codesText.problems[code.trim() === '' ? 'missing' : 'code'] }
}

const problemsOf = ({ code, amount }: GiftCardDraft, currency: string) => ({
  ...codeProblems(code),
  ...(!typedMinor(amount.trim(), currency) && { amount: codesText.problems.amount }),
})
