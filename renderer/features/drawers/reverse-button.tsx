import { useState } from 'react'
import { newId } from '#shared/base/ids'
import { type MadeKind, type Movement, roleToReverse } from '#shared/drawers/movement'
import { mayCall } from '#shared/users/roles'
import { useUser } from '../../stores/session'
import { terminal } from '../../transport'
import { Button } from '../../ui/button'
import { confirmIfNeeded } from '../../ui/confirm-prompt'
import { failureSentence } from '../../ui/text/failures'
import { drawerText } from '../../ui/text/later'
import { useAction } from '../../ui/use-action'
import { usePageKeys } from '../../ui/use-page-keys'

const text = drawerText.movement

interface ReverseProps {
  movement: Pick<Movement, 'day' | 'number' | 'witness'> & { kind: MadeKind }
  hasKey?: boolean
  /** Returns a confirmation question, if one is needed. The page shows it with `ConfirmPrompt`. */
  warningOf?(): Promise<string | undefined>
  onDone?(): void
}

/** Reverses an incorrect movement in one step. Users without permission are told who can do it. */
export function ReverseButton({ movement, hasKey = false, warningOf, onDone }: ReverseProps) {
  const { day, number } = movement
  const isAllowed = mayCall(roleToReverse(movement), useUser()?.role)
  const [operationId] = useState(newId)
  const [isDone, setDone] = useState(false)
  const { state, busy, run } = useAction(async (isSure: boolean): Promise<void> => {
    const question = !isSure && (await warningOf?.())
    if (question) return confirmIfNeeded(question, () => run(true))
    await terminal.drawers.reverse({ operationId, day, number })
    setDone(true)
    onDone?.()
  })
  usePageKeys({ 'Alt+Z': hasKey && isAllowed && !isDone && (() => run(false)) })
  const failure = state.status === 'failed' && failureSentence(state.failure)
  if (!isAllowed) return <span className="self-center text-ink-soft text-meta">{text.managerReverses}</span>
  if (isDone)
    return (
      <span role="status" className="self-center text-ok">
        {text.reversed}
      </span>
    )
  return (
    <>
      <Button
        size={hasKey ? 'touch' : 'small'}
        keys={hasKey ? 'Alt+Z' : undefined}
        aria-label={text.reverseNamed(number)}
        busy={busy}
        className="print:hidden"
        onClick={() => void run(false)}
      >
        {text.reverse}
      </Button>
      {failure && (
        <span role="alert" className="block text-danger text-meta">
          {failure.what} {failure.next}
        </span>
      )}
    </>
  )
}
