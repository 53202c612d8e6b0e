import { X } from 'lucide-react'
import { useCallback, useState } from 'react'
import { Link } from 'wouter'
import { readableAddress } from '#shared/base/readable-address'
import { isRefusal } from '#shared/contract/refusals'
import type { PersonView } from '#shared/customers/records-contract'
import type { BuyerName } from '#shared/orders/find-orders'
import { useTimeZone } from '../../../stores/terminal'
import { terminal } from '../../../transport'
import { Button, IconButton } from '../../../ui/button'
import { Card } from '../../../ui/card'
import { dayAndYear } from '../../../ui/dates'
import { FailureCallout } from '../../../ui/failure-callout'
import { KeyedButton } from '../../../ui/keyed-button'
import { personPath } from '../../../ui/paths'
import { customersText } from '../../../ui/text/later'
import { useAction } from '../../../ui/use-action'
import { useAnswer } from '../use-answer'
import { CustomerSearch } from './customer-search'
import { MergeQuestion } from './merge-question'

interface LinkCardProps {
  view: PersonView
  reload(): Promise<void>
}

const body = 'grid grid-cols-1 gap-2 px-4 py-3'

/** Applies a change to the customer's links, closes the search and reloads the customer. */
function useLinking(reload: LinkCardProps['reload']) {
  const [isSearching, setSearching] = useState(false)
  const action = useAction(async (change: () => Promise<unknown>) => {
    await change()
    setSearching(false)
    await reload()
  })
  return { ...action, isSearching, setSearching }
}

export function HouseholdCard({ view: { person, household }, reload }: LinkCardProps) {
  const text = customersText.household
  const { username } = person
  const { state, run, isSearching, setSearching } = useLinking(reload)
  const add = (
    <KeyedButton size="small" keys="Alt+W" onPress={() => setSearching(true)}>
      {text.add}
    </KeyedButton>
  )
  return (
    <Card title={text.title} aside={add}>
      <div className={body}>
        {household.map(member => (
          <div key={member.username} className="flex items-center justify-between gap-2">
            <Link href={personPath(member.username)} className="truncate text-accent hover:underline">
              <bdi>{member.name}</bdi>
            </Link>
            <IconButton
              label={text.remove(member.name)}
              size="small"
              onClick={() =>
                void run(() => terminal.customerRecords.leaveHousehold({ username: member.username }))
              }
            >
              <X size={16} aria-hidden />
            </IconButton>
          </div>
        ))}
        {household.length === 0 && !isSearching && <p className="text-ink-soft">{text.none}</p>}
        {isSearching && (
          <CustomerSearch
            label={text.who}
            without={[person, ...household]}
            onChoose={other =>
              void run(() => terminal.customerRecords.joinHousehold({ username, with: other.username }))
            }
            onClose={() => setSearching(false)}
          />
        )}
        <FailureCallout state={state} />
      </div>
    </Card>
  )
}

/** The records merged into this customer, and other possible duplicates. */
export function DoublesCard({ view: { person, doubles }, reload }: LinkCardProps) {
  const text = customersText.doubles
  const { username, name, email = '', phone = '' } = person
  const likely = useAnswer(
    useCallback(() => terminal.customers.likelyDoubles({ name, email, phone }), [name, email, phone]),
  )
  const { state, run, isSearching, setSearching } = useLinking(reload)
  const known = [person, ...doubles]
  const offered = likely.answer?.customers.filter(
    one => !known.some(other => other.username === one.username),
  )
  const [chosen, setChosen] = useState<BuyerName>()
  const merge = (double: BuyerName, isConfirmed = false) =>
    void run(() => {
      setChosen(double)
      return terminal.customerRecords.merge({ username: double.username, into: username, isConfirmed })
    })
  const question = state.status === 'failed' && isRefusal(state.failure, 'MERGE_UNCONFIRMED') && state.failure
  const add = (
    <KeyedButton size="small" keys="Alt+M" onPress={() => setSearching(true)}>
      {text.merge}
    </KeyedButton>
  )
  return (
    <Card title={text.title} aside={add}>
      <div className={body}>
        {doubles.map(double => {
          const split = () => void run(() => terminal.customerRecords.split({ username: double.username }))
          const said = [
            readableAddress(double.email),
            double.phone,
            double.address,
            double.accessNeeds,
            double.notes,
          ]
          return (
            <div key={double.username} className="flex items-center justify-between gap-2">
              <p className="wrap-anywhere min-w-0 select-text">
                <bdi>{double.name}</bdi>
                <span className="block text-ink-faint text-meta">{said.filter(Boolean).join(' · ')}</span>
              </p>
              {double.username === person.doubles?.at(-1) ? (
                <KeyedButton size="small" keys="Alt+Z" onPress={split}>
                  {text.undo}
                </KeyedButton>
              ) : (
                <Button size="small" onClick={split}>
                  {text.undo}
                </Button>
              )}
            </div>
          )
        })}
        {question && chosen ? (
          <MergeQuestion
            double={chosen}
            question={question}
            onConfirm={() => merge(chosen, true)}
            onClose={() => setChosen(undefined)}
          />
        ) : isSearching ? (
          <CustomerSearch
            label={text.who}
            without={known}
            offered={offered}
            onChoose={merge}
            onClose={() => setSearching(false)}
          />
        ) : offered?.length ? (
          <>
            <p className="text-warn">{text.likely}</p>
            {offered.map(one => (
              <LikelyDouble key={one.username} person={one} />
            ))}
          </>
        ) : (
          doubles.length === 0 && <p className="text-ink-soft">{text.none}</p>
        )}
        {!question && <FailureCallout state={state} />}
      </div>
    </Card>
  )
}

/** A possible duplicate, with the details that distinguish the two records. */
function LikelyDouble({ person: { username, name, email, phone } }: { person: BuyerName }) {
  const timeZone = useTimeZone()
  const { answer } = useAnswer(
    useCallback(() => terminal.orders.find({ of: { by: 'buyer', username } }), [username]),
  )
  const last = answer?.rows
    .map(({ madeAt }) => madeAt)
    .sort()
    .at(-1)
  const visit =
    answer && (last ? customersText.doubles.lastOrder(dayAndYear(last, timeZone)) : customersText.noOrders)
  return (
    <p className="wrap-anywhere">
      <Link href={personPath(username)} className="text-accent hover:underline">
        <bdi>{name}</bdi>
      </Link>
      <span className="block text-ink-soft text-meta">
        {[readableAddress(email), phone, visit].filter(Boolean).join(' · ')}
      </span>
    </p>
  )
}
