import { type FormEvent, useRef, useState } from 'react'
import { flushSync } from 'react-dom'
import { useAction } from './use-action'
import { useKeptDraft } from './use-kept-draft'

/** A form's validation errors, by field name. */
export type FormProblems = Partial<Record<string, string>>

/**
 * Shows a form's validation errors after the first submit attempt, and submits only when there are none.
 * @param send receives the value of the button that was pressed
 */
export function useChecked<Found extends FormProblems>(
  findProblems: () => Found,
  send: (button: string) => unknown,
) {
  const [checked, setChecked] = useState(false)
  const problems: Partial<Found> = checked ? findProblems() : {}
  function submit(event: FormEvent<HTMLFormElement>) {
    event.preventDefault()
    const form = event.currentTarget
    const found = findProblems()
    const isWrong = Object.keys(found).length > 0
    // Render synchronously, so that a collapsed section opens before its invalid field is focused.
    flushSync(() => setChecked(isWrong))
    if (isWrong) focusProblem(form, found)
    else send((event.nativeEvent as SubmitEvent).submitter?.getAttribute('value') ?? '')
  }
  return { checked, problems, submit }
}

interface FormOptions<Draft, Made> {
  blank(): Draft
  problemsOf(draft: Draft): FormProblems
  send(draft: Draft): Promise<Made>
  onFailed?(): void
  /** The key under which the draft is kept while the user is on another screen. */
  keptAs?: string | undefined
  /** Keeps the draft if it was edited during submission. Use this only for forms that can safely be submitted twice. */
  keepsEdits?: boolean
}

/** Manages a form and its draft. A successful submit clears the draft, and `made` holds the response until the next submit. */
export function useForm<Draft extends object, Made>({
  blank,
  problemsOf,
  send,
  onFailed,
  keptAs,
  keepsEdits,
}: FormOptions<Draft, Made>) {
  const { draft, setDraft, clear } = useKeptDraft(keptAs, blank)
  const [made, setMade] = useState<Made>()
  const latest = useRef(draft)
  latest.current = draft
  const { run, ...action } = useAction(async () => {
    setMade(undefined)
    setMade(await send(draft))
    if (!keepsEdits || latest.current === draft) clear()
  })
  const checking = useChecked(
    () => problemsOf(draft),
    async () => (await run()) || onFailed?.(),
  )
  const set = (part: Partial<Draft>) => setDraft(before => ({ ...before, ...part }))
  /** The props that bind a control to one field. */
  const field = <Name extends keyof Draft & string>(name: Name) => ({
    name,
    value: draft[name],
    error: checking.problems[name],
    onValue: (value: Draft[Name]) => setDraft(before => ({ ...before, [name]: value })),
  })
  return { ...checking, action, draft, set, field, made: checking.checked ? undefined : made }
}

/** Focuses the form's first field that has a problem. Fields are matched by name. */
export function focusProblem(form: HTMLFormElement, problems: Partial<Record<string, unknown>>): void {
  const inputs = [...form.elements].filter(
    element =>
      element instanceof HTMLInputElement ||
      element instanceof HTMLTextAreaElement ||
      element instanceof HTMLSelectElement,
  )
  inputs.find(({ name }) => problems[name] !== undefined)?.focus()
}
