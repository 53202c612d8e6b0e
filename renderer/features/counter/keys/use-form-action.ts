import { useCallback } from 'react'
import { useAction } from '../../../ui/use-action'

const answers = new Set<Promise<boolean>>()

/** The answer to a form of the counter that was just sent. It settles to whether the form was carried out. */
export const awaitedForm = (): Promise<boolean> | undefined => [...answers][0]

/** `useAction` for a form of the counter: keys behind its Enter wait for its answer, and do not land in its field. */
export function useFormAction<Args extends unknown[]>(action: (...args: Args) => Promise<void>) {
  const { run: send, ...standing } = useAction(action)
  const run = useCallback(
    (...args: Args) => {
      const answer = send(...args).finally(() => answers.delete(answer))
      answers.add(answer)
      return answer
    },
    [send],
  )
  return { ...standing, run }
}
