import { useState } from 'react'
import { isRefusal } from '#shared/contract/refusals'
import type { Draft } from '#shared/drawers/settlement'
import { useDrawers } from '../../../stores/drawers'
import { useIsLocked } from '../../../stores/missing'
import { useSession } from '../../../stores/session'
import { createTryIds } from '../../../stores/try-ids'
import { terminal } from '../../../transport'
import { ApprovalFields } from '../../../ui/approval-fields'
import { Callout } from '../../../ui/banner'
import { Button } from '../../../ui/button'
import { CheckBox } from '../../../ui/check-box'
import { Doubt, unlessDoubtful } from '../../../ui/doubt'
import { FailureCallout } from '../../../ui/failure-callout'
import { LockedCallout } from '../../../ui/locked-callout'
import { reportsText } from '../../../ui/text/later'
import { useAction } from '../../../ui/use-action'
import { useRead } from '../../../ui/use-latest'
import { useNow } from '../../../ui/use-now'
import { usePageKeys } from '../../../ui/use-page-keys'

const text = reportsText.statement

interface CloseProps {
  draft: Draft
  eventIds: readonly string[]
  onClosed(draft: Draft): void
}

/** Closes a draft, once the manager has ticked that its figures are right. A change of them takes the tick away. */
export function CloseForm({ draft, eventIds, onClosed }: CloseProps) {
  const [ids] = useState(createTryIds)
  const [isTransfer, setTransfer] = useState(false)
  const [checked, setChecked] = useState('')
  const [typed, setTyped] = useState({ username: '', pin: '' })
  const me = useSession(session => (session.status === 'signed-in' ? session.user.username : undefined))
  const others =
    useRead(() => terminal.approvals.approvers()).answer?.filter(own => own.username !== me) ?? []
  const witnessFromMinor = Math.max(1, useDrawers()?.rules.witnessFromMinor ?? Number.POSITIVE_INFINITY)
  const isWitnessed = !isTransfer && Math.abs(draft.dueMinor) >= witnessFromMinor && others.length > 0
  const witness = { ...typed, username: typed.username || (others[0]?.username ?? '') }
  const figures = JSON.stringify(draft)
  const { state, busy, run } = useAction(async (unlessShort: boolean): Promise<void> => {
    const wish = { seen: draft, paidBy: isTransfer ? 'transfer' : 'cash' } as const
    try {
      await terminal.reports.settle({
        ...wish,
        eventIds: [...eventIds],
        operationId: ids.idFor(wish),
        unlessShort,
        ...(isWitnessed && { witness }),
      })
    } catch (failure) {
      if (!isRefusal(failure, 'HOLDS_LESS')) throw failure
      return unlessDoubtful(text.safeIsShort, () => run(false))
    }
    ids.done()
    onClosed(draft)
  })
  const now = useNow(60_000)
  const coming = draft.lines.find(({ starts }) => starts && Date.parse(starts) > now)
  const isLocked = useIsLocked('settlement')
  const isChecked = checked === figures && !isLocked
  usePageKeys({ 'Ctrl+Enter': isChecked && !busy && (() => run(true)) })
  if (isLocked) return <LockedCallout kind="settlement" />
  return (
    <div className="grid gap-2 border-line border-t pt-3 print:hidden">
      {coming && draft.supplement === 0 && (
        <Callout tone="warn" title={text.notBegun(coming.event)}>
          {text.notBegunMore}
        </Callout>
      )}
      {isWitnessed && <ApprovalFields approvers={others} value={witness} onValue={setTyped} />}
      <FailureCallout state={state} />
      <Doubt key={figures} />
      <div className="flex items-end justify-between gap-4">
        <div>
          <CheckBox label={text.byTransfer} checked={isTransfer} onChecked={setTransfer} />
          <CheckBox
            label={text.isRight}
            checked={isChecked}
            onChecked={is => setChecked(is ? figures : '')}
          />
        </div>
        <Button
          kind="primary"
          keys="Ctrl+Enter"
          disabled={!isChecked}
          busy={busy}
          onClick={() => void run(true)}
        >
          {draft.supplement > 0 ? text.closeSupplement : text.close}
        </Button>
      </div>
    </div>
  )
}
