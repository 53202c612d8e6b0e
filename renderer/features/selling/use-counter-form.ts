import type { FormEvent, RefObject } from 'react'
import { type OwnKeys, useOwnKeys } from '../../ui/use-own-keys'

interface CounterForm {
  ref: RefObject<HTMLFormElement | null>
  noValidate: true
  onSubmit(event: FormEvent): void
}

/**
 * A form at the counter. Wherever the focus is, Enter submits it and Esc leaves it.
 * @returns the props for the `form` element
 */
export function useCounterForm(submit: () => void, leave: () => void, keys?: OwnKeys): CounterForm {
  const ref = useOwnKeys<HTMLFormElement>({
    ...keys,
    Escape: leave,
    Enter: () => ref.current?.requestSubmit(),
  })
  const onSubmit = (event: FormEvent) => {
    event.preventDefault()
    submit()
  }
  return { ref, noValidate: true, onSubmit }
}
