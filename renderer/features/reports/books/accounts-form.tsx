import { useState } from 'react'
import { type Accounts, accountLength, accountNames } from '#shared/reports/accounts'
import { terminal } from '../../../transport'
import { Button } from '../../../ui/button'
import { Card } from '../../../ui/card'
import { FailureCallout } from '../../../ui/failure-callout'
import { TextField } from '../../../ui/field'
import { accountsText as text } from '../../../ui/text/later'
import { useForm } from '../../../ui/use-form'

/** The house names its accounts here, once. */
export function AccountsForm({ accounts, onSaved }: { accounts: Accounts; onSaved(): void }) {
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
    <Card title={text.form.title} aside={toggle} className="print:hidden">
      <p className="px-4 py-3 text-ink-soft">{text.form.about}</p>
      {isOpen && <Fields seen={accounts} onSaved={close} />}
    </Card>
  )
}

function Fields({ seen, onSaved }: { seen: Accounts; onSaved(): void }) {
  const form = useForm({
    blank: () => seen,
    problemsOf: draft =>
      Object.fromEntries(
        accountNames.filter(name => !draft[name].trim()).map(name => [name, text.form.empty]),
      ),
    send: wanted => terminal.reports.setAccounts({ seen, wanted }).then(onSaved),
  })
  return (
    <form noValidate onSubmit={form.submit} className="grid gap-3 px-4 pb-4">
      <div className="grid grid-cols-2 items-start gap-x-3 gap-y-2">
        {accountNames.map((name, n) => (
          <TextField
            key={name}
            label={text.accounts[name]}
            maxLength={accountLength}
            autoComplete="off"
            autoFocus={n === 0}
            {...form.field(name)}
          />
        ))}
      </div>
      <FailureCallout state={form.action.state} />
      <Button type="submit" kind="primary" keys="Enter" busy={form.action.busy} className="justify-self-end">
        {text.form.save}
      </Button>
    </form>
  )
}
