import { useCallback, useState } from 'react'
import { Link, useLocation } from 'wouter'
import { readableAddress } from '#shared/base/readable-address'
import type { BuyerName } from '#shared/orders/find-orders'
import { terminal } from '../../transport'
import { Button } from '../../ui/button'
import { Card } from '../../ui/card'
import { onChoiceKeys } from '../../ui/customer-choices'
import { FailureCallout } from '../../ui/failure-callout'
import { TextField } from '../../ui/field'
import { KeyedButton } from '../../ui/keyed-button'
import { keysWaitFor } from '../../ui/next-screen'
import { Page } from '../../ui/page'
import { personPath } from '../../ui/paths'
import { type DataTableColumn, Table } from '../../ui/table'
import { buyerText } from '../../ui/text'
import { customersText as text } from '../../ui/text/later'
import { setSearched, useSearched } from './searched'
import { useAnswer } from './use-answer'
import { useIsManager } from './use-is-manager'

const shownAtFirst = 50
const shownAtMost = 500

const columns: DataTableColumn<BuyerName>[] = [
  {
    id: 'name',
    title: text.fields.name,
    className: 'w-1/3 max-w-0',
    cell: ({ username, name }) => (
      <Link href={personPath(username)} data-choice className="block truncate font-[550] hover:underline">
        <bdi>{name}</bdi>
      </Link>
    ),
  },
  {
    id: 'email',
    title: text.fields.email,
    className: 'w-1/4 max-w-0 truncate',
    cell: ({ email }) => readableAddress(email),
  },
  { id: 'phone', title: text.fields.phone, className: 'whitespace-nowrap', cell: ({ phone }) => phone },
  {
    id: 'access',
    title: text.fields.accessNeeds,
    className: 'w-1/4 max-w-0 truncate text-ink-soft',
    cell: ({ accessNeeds }) => <bdi>{accessNeeds}</bdi>,
  },
]

/** Lists all customers, or those that match the search. Enter opens the first result. */
export function ListPage() {
  const [, navigate] = useLocation()
  const isManager = useIsManager()
  const typed = useSearched()
  const [limit, setLimit] = useState(shownAtFirst)
  const ask = useCallback(() => terminal.customerRecords.list({ text: typed, limit }), [typed, limit])
  const { answer, state } = useAnswer(ask)

  async function openFirst(): Promise<boolean> {
    const [first] = (await ask()).customers
    if (first) navigate(personPath(first.username))
    return true
  }

  const actions = (
    <>
      {isManager && (
        <>
          <KeyedButton keys="Alt+L" onPress={() => navigate('/reports/customers')}>
            {text.lists}
          </KeyedButton>
          <KeyedButton keys="Alt+R" onPress={() => navigate('/customers/retention')}>
            {text.retention.title}
          </KeyedButton>
        </>
      )}
      <KeyedButton keys="Alt+N" onPress={() => navigate('/customers/new')}>
        {buyerText.newCustomer}
      </KeyedButton>
    </>
  )
  return (
    <Page title={text.title} intro={answer && text.found(answer.total)} actions={actions}>
      <search className="flex min-h-0 flex-col gap-3" onKeyDown={onChoiceKeys}>
        <TextField
          label={buyerText.search}
          labelShown={false}
          placeholder={buyerText.search}
          autoFocus
          autoComplete="off"
          spellCheck={false}
          maxLength={120}
          className="max-w-130"
          value={typed}
          onValue={setSearched}
          onFocus={({ target }) => target.select()}
          onKeyDown={({ key, nativeEvent }) => {
            if (key === 'Escape') setSearched('')
            if (key === 'Enter' && !nativeEvent.isComposing && typed.trim() !== '')
              keysWaitFor(openFirst().catch(() => false))
          }}
        />
        <FailureCallout state={state} />
        {answer && (
          <Card className="min-h-0 overflow-hidden">
            <Table
              caption={text.title}
              columns={columns}
              rows={answer.customers}
              rowKey={({ username }) => username}
              empty={typed.trim() === '' ? text.nobodyYet : text.nobodyFits}
            />
          </Card>
        )}
        {answer && answer.total > answer.customers.length && (
          <p className="flex shrink-0 items-center gap-3 text-ink-soft">
            {text.onlyFirst(answer.customers.length)}
            {limit < shownAtMost && (
              <Button size="small" onClick={() => setLimit(shownAtMost)}>
                {text.more}
              </Button>
            )}
          </p>
        )}
      </search>
    </Page>
  )
}
