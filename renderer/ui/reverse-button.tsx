import { useState } from 'react'
import { newId } from '#shared/base/ids'
import type { Movement } from '#shared/drawers/movement'
import { terminal } from '../transport'
import { Button } from './button'
import { failureSentence } from './text/failures'
import { drawerText } from './text/later'
import { useAction } from './use-action'
import { usePageKeys } from './use-page-keys'

const text = drawerText.movement

/** Takes a wrong movement back, in one step. */
export function ReverseButton(
  props: Pick<Movement, 'day' | 'number'> & { hasKey?: boolean; onDone?(): void },
) {
  const { day, number, hasKey = false, onDone } = props
  const [operationId] = useState(newId)
  const [isDone, setDone] = useState(false)
  const { state, busy, run } = useAction(async () => {
    await terminal.drawers.reverse({ operationId, day, number })
    setDone(true)
    onDone?.()
  })
  usePageKeys({ 'Alt+Z': hasKey && !isDone && run })
  const failure = state.status === 'failed' && failureSentence(state.failure)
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
        onClick={() => void run()}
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
