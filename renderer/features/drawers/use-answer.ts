import { useEffect, useEffectEvent, useState } from 'react'
import type { ActionState } from '../../ui/use-action'

/** Queries the terminal on mount and whenever `about` changes. The previous result is kept until the new one arrives. */
export function useAnswer<Answer>(ask: () => Promise<Answer>, about: string) {
  const [answer, setAnswer] = useState<Answer>()
  const [state, setState] = useState<ActionState>({ status: 'busy' })
  const askNow = useEffectEvent(ask)
  // biome-ignore lint/correctness/useExhaustiveDependencies: `about` says when to ask again
  useEffect(() => {
    let isCurrent = true
    askNow().then(
      given => {
        if (!isCurrent) return
        setAnswer(given)
        setState({ status: 'idle' })
      },
      (failure: unknown) => isCurrent && setState({ status: 'failed', failure }),
    )
    return () => {
      isCurrent = false
    }
  }, [about])
  return { answer, setAnswer, state }
}
