import { readableAddress } from '#shared/base/readable-address'
import { useCustomers } from '../../stores/customers'
import { terminal } from '../../transport'
import { passwordProblem } from '../../ui/account'
import { Callout } from '../../ui/banner'
import { Button } from '../../ui/button'
import { Card } from '../../ui/card'
import { FailureCallout } from '../../ui/failure-callout'
import { TextField } from '../../ui/field'
import { Select } from '../../ui/select'
import { booksText, promotersText as text } from '../../ui/text/later'
import { useForm } from '../../ui/use-form'

const blank = () => ({ search: '', username: '', presenter: '', password: '' })

/** Makes one of the venue's customers a promoter. Searching alone never selects a customer. */
export function AppointForm({ presenters, onDone }: { presenters: readonly string[]; onDone(): unknown }) {
  const { draft, set, field, problems, submit, action, made } = useForm({
    blank,
    problemsOf: ({ username, presenter, password }) => ({
      ...(!username && { search: text.personMissing }),
      ...(!presenter && { presenter: text.presenterMissing }),
      ...(password && passwordProblem(password) && { password: passwordProblem(password) }),
    }),
    async send({ username, presenter, password }) {
      await terminal.promoters.appoint({ username, presenter, ...(password && { password }) })
      onDone()
      return presenter
    },
  })
  const { found, failure } = useCustomers(draft.search)
  return (
    <Card title={text.newOne} className="max-h-full overflow-y-auto">
      <form onSubmit={submit} noValidate className="grid grid-cols-1 gap-3 p-4">
        <TextField
          {...field('search')}
          onValue={search => set({ search, username: '' })}
          label={text.person}
          hint={found?.customers.length === 0 ? text.nobody : text.personHint}
          maxLength={120}
          autoComplete="off"
          autoFocus
        />
        {found?.customers.map(({ username, name, email }) => (
          <label key={username} className="flex items-center gap-2 wrap-anywhere">
            <input
              type="radio"
              name="username"
              checked={username === draft.username}
              onChange={() => set({ username })}
            />
            <span>
              {name}{' '}
              <span className="text-ink-faint text-meta">{readableAddress(email) ?? text.noAddress}</span>
            </span>
          </label>
        ))}
        <Select
          {...field('presenter')}
          label={booksText.headings.presentedBy}
          options={['', ...presenters].map(value => ({ value, label: value }))}
        />
        {problems.presenter && <p className="-mt-2 text-danger text-meta">{problems.presenter}</p>}
        <TextField
          {...field('password')}
          type="password"
          autoComplete="new-password"
          label={text.password}
          hint={text.passwordHint}
        />
        <FailureCallout state={failure === undefined ? action.state : { status: 'failed', failure }} />
        {made && <Callout tone="ok" title={text.made(made)} />}
        <Button type="submit" kind="primary" keys="Enter" busy={action.busy}>
          {text.appoint}
        </Button>
      </form>
    </Card>
  )
}
