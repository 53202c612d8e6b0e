import { useLayoutEffect, useState } from 'react'
import { useLocation } from 'wouter'
import { typedMinor } from '#shared/base/money'
import { markOf, type Shift, safe } from '#shared/drawers/shift'
import { createTryIds } from '../../../stores/try-ids'
import { terminal } from '../../../transport'
import { Button } from '../../../ui/button'
import { Card } from '../../../ui/card'
import { ConfirmPrompt, confirmIfNeeded } from '../../../ui/confirm-prompt'
import { FailureCallout } from '../../../ui/failure-callout'
import { TextField } from '../../../ui/field'
import { MoneyField } from '../../../ui/money-field'
import { closedShiftPath } from '../../../ui/paths'
import { amountText, formatMoney } from '../../../ui/text'
import { drawerPaperText, drawerText } from '../../../ui/text/later'
import { useAction } from '../../../ui/use-action'
import { useChecked } from '../../../ui/use-form'
import { useOwnKeys } from '../../../ui/use-own-keys'
import { unsavedDrafts } from '../../../ui/use-unsaved'
import { forgetCountDraft } from './use-count-draft'

const text = drawerText.closing
const closeKey = 'Alt+Z'
const useUnsaved = unsavedDrafts<{ rest?: string; note?: string }>()

/** Enter moves through the count's fields but does not submit this form, because a closed shift cannot be reopened. */
export function CloseForm({ shift, isRight, onAgain }: { shift: Shift; isRight: boolean; onAgain(): void }) {
  const { currency } = shift
  const [, navigate] = useLocation()
  const cashMinor = shift.counts.at(-1)?.cash[currency] ?? 0
  const [typed = {}, change] = useUnsaved(`${shift.number} ${shift.openedAt}`)
  const { rest = amountText(Math.min(shift.float[currency] ?? 0, cashMinor), currency), note = '' } = typed
  const restMinor = typedMinor(rest.trim(), currency)
  const isRestGood = restMinor !== undefined && restMinor <= cashMinor

  const [tries] = useState(createTryIds)
  const { state, busy, run } = useAction(async () => {
    await tries.send(terminal.drawers.close, { shift: markOf(shift), restMinor, note })
    forgetCountDraft(shift)
    change(() => undefined)
    navigate(closedShiftPath(shift), { replace: true })
  })
  const { problems, submit } = useChecked(
    () => (isRestGood ? {} : { rest: text.badRest(formatMoney(cashMinor, currency)) }),
    () => confirmIfNeeded(!isRight && !note.trim() && text.withoutNote, run),
  )
  const root = useOwnKeys<HTMLFormElement>({
    F2: onAgain,
    [closeKey]: () => busy || root.current?.requestSubmit(),
    Enter: () => root.current?.querySelector<HTMLElement>('[name=note]')?.focus(),
  })
  useLayoutEffect(() => {
    const field = root.current?.querySelector('input')
    field?.focus()
    field?.select()
  }, [root])

  return (
    <Card className="p-4">
      <form ref={root} onSubmit={submit} noValidate aria-label={text.close} className="grid gap-3">
        {shift.drawer !== safe && (
          <MoneyField
            name="rest"
            label={drawerPaperText.stays}
            hint={isRestGood && text.toSafe(formatMoney(cashMinor - restMinor, currency))}
            size="touch"
            currency={currency}
            value={rest}
            error={problems.rest}
            onValue={rest => change(before => ({ ...before, rest }))}
          />
        )}
        <TextField
          name="note"
          label={drawerPaperText.note}
          size="touch"
          maxLength={300}
          autoComplete="off"
          dir="auto"
          value={note}
          onValue={note => change(before => ({ ...before, note }))}
        />
        <p className="text-ink-soft">{text.forGood}</p>
        <ConfirmPrompt />
        <FailureCallout state={state} />
        <div className="flex flex-wrap justify-end gap-1.5">
          <Button size="touch" keys="F2" onClick={onAgain}>
            {text.again}
          </Button>
          <Button type="submit" kind="primary" size="touch" keys={closeKey} busy={busy}>
            {text.close}
          </Button>
        </div>
      </form>
    </Card>
  )
}
