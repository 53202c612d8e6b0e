import { type FormEvent, useEffect, useRef, useState } from 'react'
import { pin } from '#shared/users/pin'
import { takeOver, useUser } from '../../../stores/session'
import { terminal } from '../../../transport'
import { ApprovalFields } from '../../../ui/approval-fields'
import { Button } from '../../../ui/button'
import { FailureCallout } from '../../../ui/failure-callout'
import { KeysWait } from '../../../ui/next-screen'
import { closeOverlay } from '../../../ui/overlay'
import { OverlayDialog } from '../../../ui/overlay-dialog'
import { approvalText, appText, commonText } from '../../../ui/text'
import { useAction } from '../../../ui/use-action'
import { useRead } from '../../../ui/use-latest'

const text = appText.cashierChange

/** Lets another cashier take over the window with their PIN. The basket and drawer are unchanged. */
export function CashierDialog() {
  const own = useUser()?.username
  const { answer, state: reading } = useRead(() => terminal.approvals.cashiers())
  if (!answer && reading.status !== 'failed') return <KeysWait />
  const others = answer?.filter(({ username }) => username !== own) ?? []
  return (
    <OverlayDialog title={text.title} width="w-96" initialFocus={others.length === 0}>
      <FailureCallout state={reading} />
      {others.length > 0 ? (
        <PinOf cashiers={others} />
      ) : (
        <>
          {answer && <p className="text-ink-soft">{text.nobody}</p>}
          <Button size="touch" keys="Escape" onClick={closeOverlay}>
            {commonText.close}
          </Button>
        </>
      )}
    </OverlayDialog>
  )
}

function PinOf({ cashiers }: { cashiers: Awaited<ReturnType<typeof terminal.approvals.cashiers>> }) {
  const [value, setValue] = useState({ username: cashiers[0]?.username ?? '', pin: '' })
  const [isShort, setShort] = useState(false)
  const form = useRef<HTMLFormElement>(null)
  useEffect(() => form.current?.querySelector('input')?.focus(), [])
  const { state, busy, run } = useAction(async () => {
    await takeOver(value.username, value.pin).finally(() => setValue(now => ({ ...now, pin: '' })))
    closeOverlay()
  })
  const submit = (event: FormEvent) => {
    event.preventDefault()
    const isPin = pin.safeParse(value.pin).success
    setShort(!isPin)
    if (isPin) void run()
  }
  return (
    <form ref={form} onSubmit={submit} noValidate className="grid gap-3">
      <ApprovalFields
        label={text.who}
        approvers={cashiers}
        value={value}
        error={isShort ? approvalText.missing.pin : undefined}
        onValue={setValue}
      />
      <FailureCallout state={state} />
      <Button type="submit" kind="primary" size="touch" keys="Enter" busy={busy}>
        {text.confirm}
      </Button>
    </form>
  )
}
