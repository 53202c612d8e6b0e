import { useEffect, useState } from 'react'
import { useLocation } from 'wouter'
import { newId } from '#shared/base/ids'
import type { WaitingListRow } from '#shared/waiting/contract'
import { bypassMinutes } from '#shared/waiting/times'
import { useSupervisor } from '../../stores/approvals'
import { terminal } from '../../transport'
import { ApprovalFields } from '../../ui/approval-fields'
import { Button } from '../../ui/button'
import { Card } from '../../ui/card'
import { CheckBox } from '../../ui/check-box'
import { FormFoot } from '../../ui/form-foot'
import { counterTaskPath } from '../../ui/paths'
import { approvalText } from '../../ui/text'
import { failureSentence } from '../../ui/text/failures'
import { laterText } from '../../ui/text/later'
import { useAction } from '../../ui/use-action'
import { useChecked } from '../../ui/use-form'
import { useOwnKeys } from '../../ui/use-own-keys'

const text = laterText.waitingText.bypass

/** Gets supervisor approval for one sale that bypasses the waiting list, then opens the counter. */
export function BypassForm(props: { eventId: string; chosen: WaitingListRow | undefined; onLeave(): void }) {
  const { eventId, chosen, onLeave } = props
  const [, navigate] = useLocation()
  const supervisor = useSupervisor('list-bypassed')
  const [operationId] = useState(newId)
  const [ticked, tick] = useState<string>()
  const takeFrom = ticked === chosen?.username ? ticked : undefined
  const { state, busy, run } = useAction(async () => {
    const approval = await supervisor.approve(eventId)
    await terminal.waiting.bypass({ eventId, operationId, takeFrom, approval })
    navigate(counterTaskPath(eventId))
  })
  const { problems, submit } = useChecked(
    () => (supervisor.missing ? { witness: approvalText.missing[supervisor.missing] } : {}),
    () => run(),
  )
  const root = useOwnKeys<HTMLFormElement>({ Escape: onLeave })
  useEffect(() => root.current?.querySelector<HTMLElement>('input, [type=submit]')?.focus(), [root])
  return (
    <Card title={text.title}>
      <form ref={root} onSubmit={submit} noValidate className="grid grid-cols-1 gap-2 px-4 py-3">
        <p className="text-ink-soft">{text.intro(bypassMinutes)}</p>
        {supervisor.isNeeded && <ApprovalFields {...supervisor.fields} error={problems.witness} />}
        {chosen?.offer && (
          <div>
            <CheckBox
              label={text.takeFrom(chosen.name)}
              checked={takeFrom !== undefined}
              onChecked={isTicked => tick(isTicked ? chosen.username : undefined)}
            />
            <p className="text-ink-soft text-meta">{text.keepsTurn}</p>
          </div>
        )}
        <FormFoot
          failure={state.status === 'failed' ? failureSentence(state.failure) : undefined}
          onLeave={onLeave}
        >
          <Button type="submit" kind="primary" size="touch" keys="Enter" busy={busy}>
            {text.start}
          </Button>
        </FormFoot>
      </form>
    </Card>
  )
}
