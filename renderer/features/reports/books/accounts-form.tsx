import { Fragment, useState } from 'react'
import { accountLength, accountNames, type ChartOfAccounts, titleLength } from '#shared/reports/accounts'
import { usualNoTaxName } from '#shared/reports/book-files'
import { terminal } from '../../../transport'
import { Button } from '../../../ui/button'
import { Card } from '../../../ui/card'
import { FailureCallout } from '../../../ui/failure-callout'
import { TextField } from '../../../ui/field'
import { accountsText as text } from '../../../ui/text/later'
import { useForm } from '../../../ui/use-form'

interface Props {
  chart: ChartOfAccounts
  currency: string
  onSaved(): void
}

/** The house names its accounts here, once. */
export function AccountsForm({ chart, currency, onSaved }: Props) {
  const [isOpen, setOpen] = useState(false)
  const close = () => {
    setOpen(false)
    onSaved()
  }
  const toggle = (
    <Button size="small" aria-expanded={isOpen} onClick={isOpen ? close : () => setOpen(true)}>
      {isOpen ? text.form.cancel : text.form.change}
    </Button>
  )
  return (
    <Card title={text.form.title} aside={toggle} className="overflow-hidden print:hidden">
      {isOpen && <Fields chart={chart} currency={currency} onSaved={close} />}
    </Card>
  )
}

function Fields({ chart: seen, currency, onSaved }: Props) {
  const form = useForm({
    blank: () => seen,
    problemsOf: draft =>
      Object.fromEntries(
        accountNames.filter(name => !draft.numbers[name].trim()).map(name => [name, text.form.empty]),
      ),
    send: wanted => terminal.reports.setAccounts({ seen, wanted }).then(onSaved),
  })
  const { numbers, titles } = form.draft
  return (
    <form noValidate onSubmit={form.submit} className="grid gap-3 p-4">
      <p className="text-ink-soft">{text.form.about}</p>
      <div className="grid grid-cols-[minmax(0,2fr)_minmax(0,1fr)_minmax(0,3fr)] items-baseline gap-x-3 gap-y-1.5">
        <span className="col-start-2 text-label">{text.columns.account}</span>
        <span className="text-label">{text.columns.accountName}</span>
        {accountNames.map((name, n) => (
          <Fragment key={name}>
            <span aria-hidden>{text.accounts[name]}</span>
            <TextField
              name={name}
              label={text.accounts[name]}
              labelShown={false}
              maxLength={accountLength}
              autoComplete="off"
              autoFocus={n === 0}
              value={numbers[name]}
              error={form.problems[name]}
              onValue={number => form.set({ numbers: { ...numbers, [name]: number } })}
            />
            <TextField
              label={text.form.nameOf(text.accounts[name])}
              labelShown={false}
              placeholder={text.accounts[name]}
              maxLength={titleLength}
              autoComplete="off"
              value={titles[name] ?? ''}
              onValue={title => form.set({ titles: { ...titles, [name]: title } })}
            />
          </Fragment>
        ))}
      </div>
      <TextField
        label={text.form.noTax}
        hint={text.form.noTaxHint}
        placeholder={usualNoTaxName(currency)}
        maxLength={titleLength}
        {...form.field('noTaxName')}
      />
      <FailureCallout state={form.action.state} />
      <Button type="submit" kind="primary" keys="Enter" busy={form.action.busy} className="justify-self-end">
        {text.form.save}
      </Button>
    </form>
  )
}
