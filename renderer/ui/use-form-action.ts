import { useCallback } from 'react'
import { useAction } from './use-action'

const answers = new Set<Promise<boolean>>()

/** The pending answer to a submitted counter form. Resolves to whether its action succeeded. */
export const awaitedForm = (): Promise<boolean> | undefined => [...answers][0]

/** Queues keys from now until `answer` settles. The keys are discarded if it resolves to false. */
export function keysWaitForForm(answer: Promise<boolean>): Promise<boolean> {
  const pending = answer.finally(() => answers.delete(pending))
  answers.add(pending)
  return pending
}

/** `useAction` for a counter form: keys pressed after Enter wait for the answer instead of going into the field. */
export function useFormAction<Args extends unknown[]>(action: (...args: Args) => Promise<void>) {
  const { run: send, ...standing } = useAction(action)
  const run = useCallback((...args: Args) => keysWaitForForm(send(...args)), [send])
  return { ...standing, run }
}
