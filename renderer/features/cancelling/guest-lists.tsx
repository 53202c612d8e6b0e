import { useMemo, useRef, useState } from 'react'
import { useLocation } from 'wouter'
import { localAt } from '#shared/base/local-time'
import type { Concerned } from '#shared/cancelling/contract'
import { amountOf } from '#shared/drawers/figures'
import { useTimeZone } from '../../stores/terminal'
import { Callout } from '../../ui/banner'
import { Card } from '../../ui/card'
import { saveFile } from '../../ui/documents'
import { FailureCallout } from '../../ui/failure-callout'
import { TextField } from '../../ui/field'
import { KeyedButton } from '../../ui/keyed-button'
import { useAsOrderOrigin } from '../../ui/order-origin'
import { orderPath } from '../../ui/paths'
import { Table } from '../../ui/table'
import { formatMoney } from '../../ui/text'
import { laterText, ordersText } from '../../ui/text/later'
import { useFieldTakesTyping } from '../../ui/use-field-takes-typing'
import { usePageKeys } from '../../ui/use-page-keys'
import { useIsPrinting } from '../../ui/use-printing'
import { useBooksWords } from '../halls/files/save'
import { BankForm, tickColumn } from './bank-form'
import { columnsOf } from './columns'
import { type CancellationListName, dueByBank, fitting, listAsCsv, mustBeTold, rowsOn } from './lists'
import { partsOf } from './people'
import { useCalls } from './use-calls'
import { useIsFreshNews } from './use-concerned'

const text = laterText.cancellingText
const shownAtMost = 200
const listKeys = [
  ['all', 'Alt+A'],
  ['phone', 'Alt+T'],
  ['bank', 'Alt+K'],
] as const

interface CustomerListsProps {
  concerned: Concerned
  isManager: boolean
  onChanged(): Promise<void>
}

/** Three lists to view, print or export: all customers, those to phone, and those to refund by bank transfer. */
export function GuestLists({ concerned, isManager, onChanged }: CustomerListsProps) {
  const { event, parties } = concerned
  const [, navigate] = useLocation()
  const timeZone = useTimeZone()
  const booksWords = useBooksWords()
  const isPrinting = useIsPrinting()
  const [list, setList] = useState<CancellationListName>('all')
  const [typed, setTyped] = useState('')
  const [ticked, setTicked] = useState<readonly string[]>([])
  const isBooking = list === 'bank' && isManager
  const isCalling = list === 'phone' && Boolean(event.cancellation || event.postponement)
  const isFresh = useIsFreshNews(event)
  const calls = useCalls(concerned, onChanged)
  // Memoise the rows and columns during typing, or the table would be too slow to keep up with a scanner.
  const listed = useMemo(() => rowsOn(list, concerned), [list, concerned])
  const columns = useMemo(
    () => [
      ...(isBooking ? [tickColumn(ticked, setTicked)] : []),
      ...(isCalling ? [calls.column] : []),
      ...columnsOf(list, event.currency, timeZone),
    ],
    [isBooking, isCalling, ticked, calls.column, list, event.currency, timeZone],
  )
  const sought = typed.trim()
  const found = listed.filter(fitting(sought))
  const orders = sought
    ? found
        .flatMap(partsOf)
        .filter(fitting(sought))
        .filter(party => party.state !== 'waiting')
    : []
  const table = useRef<HTMLDivElement>(null)
  const search = useRef<HTMLInputElement>(null)
  /** Moves the focus between the search field and the order links. */
  function step(by: 1 | -1) {
    const stops = [search.current, ...(table.current?.querySelectorAll('a') ?? [])]
    const at = stops.findIndex(stop => stop?.matches(':focus'))
    stops[at + by]?.focus()
  }
  usePageKeys(
    { ArrowDown: orders.length > 0 && (() => step(1)), ArrowUp: orders.length > 0 && (() => step(-1)) },
    { keepsFocus: true },
  )
  useFieldTakesTyping(search)
  useAsOrderOrigin(text.topic)
  const unreachable = parties.filter(
    party => mustBeTold(party) && !party.phone && !party.email && !party.mail,
  ).length
  const mailed = parties.filter(party => mustBeTold(party) && party.mail === 'in-time').length
  const save = async () =>
    saveFile(
      listAsCsv(list, concerned, await booksWords(), timeZone),
      `${laterText.exportText.cancelling.fileNames[list]} ${event.slug.replace(/-\d{4}-\d\d-\d\d$/, '')} ${localAt(Date.parse(event.start), timeZone).slice(0, 10)}.csv`,
    )
  return (
    <>
      <div className="flex flex-wrap items-center gap-1.5 print:hidden">
        <form
          data-takes-letters
          className="min-w-28 grow basis-0"
          onSubmit={submit => {
            submit.preventDefault()
            if (orders.length > 1) step(1)
            else if (orders[0]) navigate(orderPath(orders[0].orderId))
            else if (sought && found.length === 0) setList('all')
          }}
        >
          <TextField
            ref={search}
            label={text.find}
            labelShown={false}
            placeholder={text.find}
            autoFocus
            value={typed}
            onValue={setTyped}
            onKeyDown={key => {
              if (key.key !== 'Escape' || typed === '') return
              key.preventDefault()
              key.stopPropagation()
              setTyped('')
            }}
          />
        </form>
        {listKeys.map(([name, keys]) => (
          <KeyedButton
            key={name}
            keys={keys}
            kind={name === list ? 'primary' : 'plain'}
            aria-pressed={name === list}
            onPress={() => setList(name)}
          >
            {text.lists[name]}
          </KeyedButton>
        ))}
        <KeyedButton kind="quiet" keys="Alt+P" onPress={() => window.print()}>
          {text.print}
        </KeyedButton>
        <KeyedButton kind="quiet" keys="Alt+S" onPress={save}>
          {text.save}
        </KeyedButton>
      </div>
      {list === 'phone' && concerned.sendsMail && isFresh && <Callout tone="warn" title={text.mailsComing} />}
      {orders.length > 1 && (
        <p role="status" className="text-ink-soft text-meta print:hidden">
          {text.several(orders.length)}
        </p>
      )}
      <h2 className="hidden pb-2 text-panel print:block">{text.lists[list]}</h2>
      <div ref={table} className="contents [&_tr:focus-within]:bg-accent-soft">
        <Card className="min-h-52 overflow-hidden print:block print:overflow-visible print:border-0 print:shadow-none print:*:overflow-visible print:[&_:is(td,th)]:px-1.5">
          <Table
            caption={text.lists[list]}
            columns={columns}
            rows={isPrinting ? listed : found.slice(0, shownAtMost)}
            rowKey={party => party.orderId}
            empty={
              sought && list !== 'all'
                ? text.notOnThisList
                : listed.length > 0
                  ? ordersText.nothing(sought)
                  : text.empty[list]
            }
          />
        </Card>
      </div>
      {found.length > shownAtMost && (
        <p className="text-ink-soft text-meta print:hidden">{text.more(found.length - shownAtMost)}</p>
      )}
      {calls.failure !== undefined && <FailureCallout state={{ status: 'failed', failure: calls.failure }} />}
      {isCalling && listed.length > 0 && (
        <p role="status" className="text-label">
          {text.calls.reached(listed.filter(calls.isRung).length, listed.length)}
        </p>
      )}
      {list === 'phone' && !concerned.sendsMail && <p className="text-meta text-warn">{text.noMail}</p>}
      {list === 'phone' && mailed > 0 && <p className="text-ink-soft text-meta">{text.mailed(mailed)}</p>}
      {list === 'phone' && unreachable > 0 && (
        <p className="text-meta text-warn">{text.unreachable(unreachable)}</p>
      )}
      {list === 'bank' && listed.length > 0 && (
        <p className="figures px-4 text-right text-label print:p-1.5">
          {text.bank.total(listed.length, formatMoney(amountOf(listed.flatMap(dueByBank)), event.currency))}
        </p>
      )}
      {isBooking && <BankForm {...{ event, listed, found, ticked, onChanged }} onTicked={setTicked} />}
    </>
  )
}
