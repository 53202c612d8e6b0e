import { useState } from 'react'
import type { BackupsState } from '#shared/backups/contract'
import type { LostOrder } from '#shared/backups/lost-order'
import { newId } from '#shared/base/ids'
import { isRefusal } from '#shared/contract/refusals'
import { isSameShift } from '#shared/drawers/shift'
import { terminal } from '../../../transport'
import { Callout } from '../../../ui/banner'
import { Button } from '../../../ui/button'
import { Card } from '../../../ui/card'
import { FailureCallout } from '../../../ui/failure-callout'
import { reveal } from '../../../ui/reveal'
import { toDecideText as text } from '../../../ui/text/later'
import { useAction } from '../../../ui/use-action'
import { useNow } from '../../../ui/use-now'
import { isStillTold } from '../still-told'
import { Decided } from './decided'
import { conflictEntry, orderEntry, type RecoveryConflictEntry, shiftEntry } from './entries'
import { EntryItem, OrderLink } from './entry-item'

/** A record can only be resolved once, so a retry does not need to reuse the operation id. */
const stepOn = ({ terminalId, lostId }: LostOrder) => ({ operationId: newId(), terminalId, lostId })
const recover = async (order: LostOrder) => void (await terminal.backups.bringBack(stepOn(order)))

/** The sales, order steps and other changes that were not recovered after a restore. */
export function ToDecide({
  lostSales,
  conflicts,
  review,
}: Pick<BackupsState, 'lostSales' | 'conflicts' | 'review'>) {
  const now = useNow(60_000)
  const context = review ?? { names: {} }
  const undecided = new Set(lostSales.flatMap(({ settled, orderId }) => (settled ? [] : orderId)))
  const orders = review?.orders.filter(({ orderId }) => undecided.has(orderId)) ?? []
  const open = conflicts.filter(({ settled }) => !settled).reverse()
  const recoverable = orders.filter(({ obstacle }) => !obstacle)
  const all = useAction(async () => {
    for (const order of recoverable)
      await recover(order).catch((failure: unknown) => {
        // Two orders needed the same balance. The remaining entry explains this.
        if (!isRefusal(failure, 'NOT_BROUGHT_BACK')) throw failure
      })
  })
  /** Keep the advice visible after an item is written off, since that is when most of it applies. */
  const [givenUp, setGivenUp] = useState<
    (RecoveryConflictEntry & { id: string; order?: LostOrder | undefined })[]
  >([])
  const item = (
    id: string,
    entry: RecoveryConflictEntry,
    giveUp: () => Promise<unknown>,
    order?: LostOrder,
  ) => (
    <EntryItem
      key={id}
      {...{ entry, order }}
      onRecover={order && !order.obstacle ? () => recover(order) : undefined}
      onDone={() => giveUp().then(() => setGivenUp(before => [...before, { ...entry, id, order }]))}
    />
  )
  const isRecent = ({ settled }: { settled?: { at: string } | undefined }) =>
    settled && isStillTold(settled.at, now)
  const decided = { sales: lostSales.filter(isRecent), conflicts: conflicts.filter(isRecent) }
  const left = undecided.size + open.length
  if (left + decided.sales.length + decided.conflicts.length === 0) return null
  return (
    <Card
      title={text.title}
      className="shrink-0"
      aside={
        recoverable.length > 1 && (
          <Button kind="primary" busy={all.busy} onClick={() => void all.run()}>
            {text.recoverAll(recoverable.length)}
          </Button>
        )
      }
    >
      <div className="grid gap-2 px-4 py-2">
        <p role="status" className="text-ink-soft">
          {left === 0 ? text.nothing : orders.length < undecided.size ? text.looking : text.about(left)}
        </p>
        <FailureCallout state={all.state} />
        {givenUp.map(({ id, name, customer, afterDone, order }) => (
          <div key={id} ref={reveal} className="select-text">
            <Callout tone="warn" title={text.givenUp(name)}>
              <p>{customer}</p>
              {afterDone} {order?.exists && <OrderLink {...order} />}
            </Callout>
          </div>
        ))}
      </div>
      <ul>
        {orders.map(order =>
          item(order.lostId, orderEntry(order), () => terminal.backups.settleLost(stepOn(order)), order),
        )}
        {open.map(conflict => {
          const { changeId, shift } = conflict
          if (!shift)
            return item(changeId, conflictEntry(conflict, context), () =>
              terminal.backups.settleConflict({ operationId: newId(), changeId }),
            )
          const ofShift = open.filter(other => isSameShift(shift, other.shift))
          const settle = () => terminal.backups.settleShift({ operationId: newId(), shift })
          return conflict === ofShift[0] && item(changeId, shiftEntry(shift, ofShift, context), settle)
        })}
      </ul>
      <Decided {...decided} context={context} />
    </Card>
  )
}
