import { useCallback, useEffect, useRef, useState } from 'react'
import type { ActionState } from '../../ui/use-action'

/**
 * Queries the terminal when `ask` changes, and again on `reload`. Stale responses are discarded.
 * @param ask must be stable between renders
 */
export function useAnswer<Answer>(ask: () => Promise<Answer>) {
  const [answer, setAnswer] = useState<Answer>()
  const [state, setState] = useState<ActionState>({ status: 'busy' })
  const questions = useRef(0)
  const reload = useCallback(async () => {
    const own = ++questions.current
    try {
      const said = await ask()
      if (own !== questions.current) return
      setAnswer(said)
      setState({ status: 'idle' })
    } catch (failure) {
      if (own === questions.current) setState({ status: 'failed', failure })
    }
  }, [ask])
  useEffect(() => void reload(), [reload])
  return { answer, state, reload }
}
