import { useState } from 'react'
import { isRefusal } from '#shared/contract/refusals'
import type { Settlement, SettlementDraft, SettlementLine } from '#shared/drawers/settlement'
import { useDrawers } from '../../../stores/drawers'
import { useIsLocked } from '../../../stores/missing'
import { useSession } from '../../../stores/session'
import { createTryIds } from '../../../stores/try-ids'
import { terminal } from '../../../transport'
import { ApprovalFields } from '../../../ui/approval-fields'
import { Callout } from '../../../ui/banner'
import { Button } from '../../../ui/button'
import { CheckBox } from '../../../ui/check-box'
import { ConfirmPrompt, confirmIfNeeded } from '../../../ui/confirm-prompt'
import { FailureCallout } from '../../../ui/failure-callout'
import { LockedCallout } from '../../../ui/locked-callout'
import { statementText as text } from '../../../ui/text/later'
import { useAction } from '../../../ui/use-action'
import { useRead } from '../../../ui/use-latest'
import { useNow } from '../../../ui/use-now'
import { usePageKeys } from '../../../ui/use-page-keys'
import { isGuaranteePaid } from './calculation'
import { PaymentField } from './payment-field'
import { promotersOf } from './sheet'
import { useCancelled } from './use-cancelled'
import { useRunWords } from './use-run-words'

interface CloseProps {
  draft: SettlementDraft
  before: readonly Settlement[]
  /** The current figures for all dates. A supplement's own lines cover only the dates that changed. */
  dates: readonly SettlementLine[]
  eventIds: readonly string[]
  way: Settlement['paidBy'] | undefined
  onWay(way: Settlement['paidBy']): void
  onClosed(draft: SettlementDraft): void
}

/** Closes a draft settlement once the manager has chosen a payment method and confirmed the figures. */
export function CloseForm({ draft, before, dates, eventIds, way, onWay, onClosed }: CloseProps) {
  const [ids] = useState(createTryIds)
  const paidBy = draft.dueMinor === 0 ? 'transfer' : way
  const [checked, setChecked] = useState('')
  const [typed, setTyped] = useState({ username: '', pin: '' })
  const me = useSession(session => (session.status === 'signed-in' ? session.user.username : undefined))
  const others =
    useRead(() => terminal.approvals.approvers()).answer?.filter(approver => approver.username !== me) ?? []
  const witnessFromMinor = Math.max(1, useDrawers()?.rules.witnessFromMinor ?? Number.POSITIVE_INFINITY)
  const isWitnessed = paidBy === 'cash' && Math.abs(draft.dueMinor) >= witnessFromMinor && others.length > 0
  const witness = { ...typed, username: typed.username || (others[0]?.username ?? '') }
  const figures = JSON.stringify(draft)
  const { state, busy, run } = useAction(async (unlessShort: boolean): Promise<void> => {
    if (!paidBy) return
    const request = { seen: draft, paidBy }
    try {
      await terminal.reports.settle({
        ...request,
        eventIds: [...eventIds],
        operationId: ids.idFor(request),
        unlessShort,
        ...(isWitnessed && { witness }),
      })
    } catch (failure) {
      if (!isRefusal(failure, 'HOLDS_LESS')) throw failure
      return confirmIfNeeded(text.safeIsShort, () => run(false))
    }
    ids.done()
    onClosed(draft)
  })
  const now = useNow(60_000)
  const { isCancelled } = useCancelled()
  const coming = dates.filter(line => !isCancelled(line) && Date.parse(line.starts ?? '') > now)
  const isLocked = useIsLocked('settlement')
  const runWords = useRunWords()
  const promoters = promotersOf(draft.lines)
  // Any change to the figures clears the checkbox.
  const isChecked = checked === figures && !isLocked
  const close = () =>
    confirmIfNeeded(promoters.length > 1 && text.askAsOne(promoters.length), () => run(true))
  usePageKeys({ 'Ctrl+Enter': isChecked && !busy && close })
  if (isLocked) return <LockedCallout kind="settlement" />
  return (
    <div className="grid gap-2 border-line border-t pt-3 print:hidden">
      {coming.length > 0 && (
        <Callout tone="warn" title={text.notBegun(runWords(coming), coming.length)}>
          {text.notBegunMore}
        </Callout>
      )}
      {isGuaranteePaid(draft, before) && dates.some(isCancelled) && (
        <Callout tone="warn" title={text.guaranteeOfCancelled} />
      )}
      {promoters.length > 1 && <Callout tone="warn" title={text.severalPromoters(promoters.join(', '))} />}
      {draft.dueMinor !== 0 && <PaymentField {...{ draft, paidBy }} onPaidBy={onWay} />}
      {draft.dueMinor < 0 && paidBy === 'transfer' && <Callout tone="warn" title={text.bookedAtOnce} />}
      {isChecked && !paidBy && (
        <p role="status" className="text-warn">
          {text.noWay}
        </p>
      )}
      {isWitnessed && <ApprovalFields approvers={others} value={witness} onValue={setTyped} />}
      <FailureCallout state={state} />
      <ConfirmPrompt key={`${figures} ${paidBy}`} />
      <div className="flex items-end justify-between gap-4">
        <CheckBox label={text.isRight} checked={isChecked} onChecked={is => setChecked(is ? figures : '')} />

        <Button kind="primary" keys="Ctrl+Enter" disabled={!isChecked || !paidBy} busy={busy} onClick={close}>
          {draft.supplement > 0 ? text.closeSupplement : text.close}
        </Button>
      </div>
    </div>
  )
}
