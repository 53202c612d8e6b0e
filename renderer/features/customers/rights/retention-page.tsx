import { useState } from 'react'
import { type Retention, retention } from '#shared/customers/profile'
import { terminal } from '../../../transport'
import { Button } from '../../../ui/button'
import { Card } from '../../../ui/card'
import { FailureCallout } from '../../../ui/failure-callout'
import { NumberField, typedCount } from '../../../ui/number-field'
import { customersText } from '../../../ui/text/later'
import { useAction } from '../../../ui/use-action'
import { useChecked } from '../../../ui/use-form'
import { SubPage } from '../sub-page'
import { useAnswer } from '../use-answer'

const text = customersText.retention
const ask = () => terminal.customerRecords.retention()

/** The venue's retention policy for customer names. */
export function RetentionPage() {
  const { answer, state, reload } = useAnswer(ask)
  return (
    <SubPage title={text.title} backTo="/customers">
      <FailureCallout state={state} />
      {answer && <RetentionForm stored={answer} reload={reload} />}
    </SubPage>
  )
}

function RetentionForm({ stored, reload }: { stored: Retention; reload(): Promise<void> }) {
  const [months, setMonths] = useState(String(stored.months ?? ''))
  const [years, setYears] = useState(String(stored.invoiceYears))
  const wanted = {
    months: months.trim() === '' ? undefined : (typedCount(months) ?? 0),
    invoiceYears: typedCount(years) ?? 0,
  }
  const { state, busy, run } = useAction(async () => {
    await terminal.customerRecords.setRetention(wanted)
    await reload()
  })
  const { problems, submit } = useChecked(
    () => ({
      ...(!retention.shape.months.safeParse(wanted.months).success && { months: text.badMonths }),
      ...(!retention.shape.invoiceYears.safeParse(wanted.invoiceYears).success && { years: text.badYears }),
    }),
    () => run(),
  )
  return (
    <Card className="max-w-170">
      <form noValidate onSubmit={submit} className="grid gap-3 p-4">
        <p role="status" className="text-panel">
          {text.inForce(stored.months, stored.invoiceYears)}
        </p>
        <div className="grid grid-cols-2 gap-3">
          <NumberField
            name="months"
            label={text.months}
            hint={text.monthsHint}
            error={problems.months}
            value={months}
            onValue={setMonths}
            autoFocus
          />
          <NumberField
            name="years"
            label={text.years}
            hint={text.yearsHint}
            error={problems.years}
            value={years}
            onValue={setYears}
          />
        </div>
        <p className="text-ink-soft">{text.how}</p>
        <FailureCallout state={state} />
        <Button type="submit" kind="primary" keys="Enter" busy={busy} className="justify-self-start">
          {customersText.save}
        </Button>
      </form>
    </Card>
  )
}
