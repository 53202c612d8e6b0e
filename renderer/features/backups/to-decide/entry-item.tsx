import { type ReactNode, useState } from 'react'
import { Link } from 'wouter'
import type { LostOrder } from '#shared/backups/lost-order'
import { useTimeZone } from '../../../stores/terminal'
import { Callout } from '../../../ui/banner'
import { Button } from '../../../ui/button'
import { dayAndTime } from '../../../ui/dates'
import { FailureCallout } from '../../../ui/failure-callout'
import { orderPath } from '../../../ui/paths'
import { listOf } from '../../../ui/text'
import { toDecideText as text } from '../../../ui/text/later'
import { useAction } from '../../../ui/use-action'
import { useNow } from '../../../ui/use-now'
import type { RecoveryConflictEntry } from './entries'

interface EntryProps {
  entry: RecoveryConflictEntry
  order: LostOrder | undefined
  onRecover?: (() => Promise<void>) | undefined
  onDone(): Promise<void>
}

/** One unresolved item. A write-off cannot be undone, so the user must confirm it, and No has the focus. */
export function EntryItem({ entry, order, onRecover, onDone }: EntryProps) {
  const { name, why, locked, remedy, money = [] } = entry
  const words = entry.isShift ? text.shift : text
  const timeZone = useTimeZone()
  const now = useNow(60_000)
  const [question, setQuestion] = useState<'asked' | 'withdrawn'>()
  const { state, busy, run } = useAction((act: () => Promise<void>) => act())
  return (
    <li aria-label={name} className="grid gap-2 border-line border-t px-4 py-3">
      <div className="flex flex-wrap items-baseline justify-between gap-x-4 text-panel">
        <h3>{order?.exists ? <OrderLink {...order} /> : name}</h3>
        <p className="figures">{entry.sum}</p>
      </div>
      <dl className="grid max-w-220 select-text grid-cols-[--spacing(24)_minmax(0,1fr)] gap-x-3 gap-y-0.5">
        <Fact of="happened">
          {entry.happened
            .map(({ what, at, who }) =>
              [what, dayAndTime(at, now, timeZone), who].filter(Boolean).join(' · '),
            )
            .join('\n')}
        </Fact>
        <Fact of="customer">{entry.customer}</Fact>
        <Fact of="bought">{entry.bought}</Fact>
        <Fact of="money">{money.join('\n')}</Fact>
        <Fact of="locked">{listOf(locked)}</Fact>
        {why && (
          <Fact of="why">
            <span className="flex flex-wrap gap-x-2 text-warn">
              {why}
              {order?.obstacle?.orders?.map(other => (
                <OrderLink key={other.orderId} {...other} />
              ))}
            </span>
          </Fact>
        )}
        <Fact of="toDo">
          <strong className="font-[550]">{remedy ?? `${words.pressDone} ${entry.afterDone}`}</strong>
        </Fact>
        <Fact of="otherwise">{why && remedy && `${words.pressDone} ${entry.afterDone}`}</Fact>
      </dl>
      <FailureCallout state={state} />
      {question === 'asked' ? (
        <Callout tone="warn" title={words.question(name)}>
          {locked.length > 0 && text.frees(locked)}
          <span className="mt-1.5 flex flex-wrap gap-1.5">
            <Button busy={busy} onClick={() => void run(onDone)}>
              {words.yes}
            </Button>
            <Button autoFocus onClick={() => setQuestion('withdrawn')}>
              {text.no}
            </Button>
          </span>
        </Callout>
      ) : (
        <div className="flex justify-end gap-1.5">
          {onRecover && (
            <Button kind="primary" busy={busy} onClick={() => void run(onRecover)}>
              {text.recover}
            </Button>
          )}
          <Button autoFocus={question === 'withdrawn'} onClick={() => setQuestion('asked')}>
            {words.done}
          </Button>
        </div>
      )}
    </li>
  )
}

function Fact({ of, children }: { of: keyof typeof text.facts; children: ReactNode }) {
  if (!children) return null
  return (
    <>
      <dt className="text-ink-soft">{text.facts[of]}</dt>
      <dd className="wrap-anywhere whitespace-pre-line">{children}</dd>
    </>
  )
}

export function OrderLink({ orderId, number }: { orderId: string; number: string }) {
  return (
    <Link href={orderPath(orderId)} className="rounded-key text-accent underline">
      {text.order(number)}
    </Link>
  )
}
