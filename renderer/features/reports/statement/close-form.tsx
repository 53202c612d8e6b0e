import { useState } from 'react'
import { isRefusal } from '#shared/contract/refusals'
import type { Settlement, SettlementDraft, SettlementLine } from '#shared/drawers/settlement'
import { useIsLocked } from '../../../stores/missing'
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
import { useNow } from '../../../ui/use-now'
import { usePageKeys } from '../../../ui/use-page-keys'
import { useWitness } from '../day/use-witness'
import { moneyText } from '../rules/value-text'
import { rowsOf, useReports } from '../use-reports'
import { useVenueMoment } from '../use-venue'
import { isGuaranteePaid } from './calculation'
import { promotersOf } from './runs'
import { useDates } from './use-dates'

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
  const witnessOf = useWitness()
  const witness = paidBy === 'cash' && witnessOf(Math.abs(draft.dueMinor), typed)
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
        ...(witness && { witness: witness.value }),
      })
    } catch (failure) {
      if (!isRefusal(failure, 'HOLDS_LESS')) throw failure
      return confirmIfNeeded(text.safeIsShort, () => run(false))
    }
    ids.done()
    onClosed(draft)
  })
  const now = useNow(60_000)
  const { runWords, isCancelled } = useDates()
  const coming = dates.filter(line => !isCancelled(line) && Date.parse(line.starts ?? '') > now)
  const isLocked = useIsLocked('settlement')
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
      {draft.dueMinor !== 0 && <PaymentField {...{ draft, way, onWay }} />}
      {draft.dueMinor < 0 && paidBy === 'transfer' && <Callout tone="warn" title={text.bookedAtOnce} />}
      {isChecked && !paidBy && (
        <p role="status" className="text-warn">
          {text.noWay}
        </p>
      )}
      {witness && <ApprovalFields {...witness} onValue={setTyped} />}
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

/** A choice of bank transfer or cash, showing the safe's recorded balance. */
function PaymentField({
  draft: { currency, dueMinor },
  way,
  onWay,
}: Pick<CloseProps, 'draft' | 'way' | 'onWay'>) {
  const { day } = useVenueMoment()
  const { pages: [page] = [] } = useReports([
    { names: ['safe'], filter: { from: day, until: day, currency } },
  ])
  const [, heldMinor = 0] = rowsOf(page, 'safe')[0]?.map(Number) ?? []
  return (
    <fieldset className="flex flex-wrap items-center gap-x-5">
      <legend className="text-label">{text.payment}</legend>
      {(['transfer', 'cash'] as const).map(option => (
        <label key={option} className="flex min-h-8 items-center gap-2">
          <input
            type="radio"
            name="paidBy"
            className="size-4 accent-accent-fill"
            checked={way === option}
            onChange={() => onWay(option)}
          />
          {text.ways[option]}
        </label>
      ))}
      {page && (
        <p className={dueMinor > Math.max(0, heldMinor) ? 'text-warn' : 'text-ink-soft'}>
          {text.safeHolds(moneyText(heldMinor, currency))}
        </p>
      )}
    </fieldset>
  )
}
