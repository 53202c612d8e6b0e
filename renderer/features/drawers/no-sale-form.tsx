import { useLayoutEffect, useState } from 'react'
import { isRefusal } from '#shared/contract/refusals'
import { createTryIds } from '../../stores/try-ids'
import { terminal } from '../../transport'
import { Button } from '../../ui/button'
import { TextField } from '../../ui/field'
import { FormFoot } from '../../ui/form-foot'
import { counterText } from '../../ui/text'
import { failureSentence } from '../../ui/text/failures'
import { drawerPaperText, drawerText } from '../../ui/text/later'
import { useChecked } from '../../ui/use-form'
import { useFormAction } from '../../ui/use-form-action'
import { useOwnKeys } from '../../ui/use-own-keys'

const text = drawerText.noSale

/** Opens the drawer without a sale. The form stays visible if the drawer fails to open. */
export function NoSaleForm({ onLeave }: { onLeave(): void }) {
  const [reason, setReason] = useState<string>(text.usualReason)
  const [isShut, setShut] = useState(false)
  const [tries] = useState(createTryIds)
  const { state, busy, run } = useFormAction(async () => {
    setShut(false)
    const { outcome } = await tries.send(terminal.paper.openDrawer, { reason })
    if (outcome === 'shut') setShut(true)
    else onLeave()
  })
  const { problems, submit } = useChecked(
    () => (reason.trim() ? {} : { reason: drawerText.noReason }),
    () => run(),
  )
  const root = useOwnKeys<HTMLFormElement>(
    { Escape: onLeave, Enter: () => root.current?.requestSubmit() },
    true,
  )
  useLayoutEffect(() => {
    const field = root.current?.querySelector('input')
    field?.focus()
    field?.select()
  }, [root])

  const sentenceOf = (failure: unknown) =>
    isRefusal(failure, 'NO_PRINTER') ? text.noPrinter : failureSentence(failure)
  return (
    <form ref={root} onSubmit={submit} noValidate aria-label={text.title} className="grid gap-2">
      <h2 className="text-panel">{text.title}</h2>
      <TextField
        name="reason"
        label={drawerPaperText.reason}
        hint={text.recorded}
        size="touch"
        maxLength={300}
        autoComplete="off"
        value={reason}
        error={problems.reason}
        onValue={setReason}
      />
      <FormFoot
        failure={state.status === 'failed' ? sentenceOf(state.failure) : isShut ? text.shut : undefined}
        onLeave={onLeave}
      >
        <Button type="submit" kind="primary" size="touch" keys={counterText.keys.enter} busy={busy}>
          {text.open}
        </Button>
      </FormFoot>
    </form>
  )
}
