import { type FormEvent, useRef, useState } from 'react'
import { flushSync } from 'react-dom'
import { useAction } from './use-action'
import { useKeptDraft } from './use-kept-draft'

/** What is wrong with a form, by the name of the field. */
export type FormProblems = Partial<Record<string, string>>

/**
 * Shows a form's problems from its first Enter on, and sends it only when it has none.
 * @param send gets the value of the button that was pressed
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
  /** Under this name the draft outlasts a visit to another screen. */
  keptAs?: string | undefined
  /** A draft that was edited while it was being sent stays. For forms that can safely be sent twice. */
  keepsEdits?: boolean
}

/** A form with its draft. After a successful send it is blank again, and `made` is the answer until the next Enter. */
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
  /** What a control needs to show and change one field. */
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
