import { type ReactNode, useLayoutEffect, useRef } from 'react'
import { Card } from '../../../ui/card'
import { FailureCallout } from '../../../ui/failure-callout'
import { reveal } from '../../../ui/reveal'
import { settingsText } from '../../../ui/text/later'
import type { ActionState } from '../../../ui/use-action'
import { type FormProblems, useChecked } from '../../../ui/use-form'
import { useCardsPage } from './saved-together'

export interface SettingsCardProps {
  title: string
  /** Whether the card has unsaved changes. It cannot be saved otherwise. */
  isDirty: boolean
  state: ActionState
  /** Validation errors, by field name. */
  findProblems?(): FormProblems
  onSave(): Promise<unknown>
  /** The settings apply to this till only, not to every till. */
  ofTill?: boolean
  /** The confirmation shown after saving, if only some of the settings apply to every till. */
  savedAs?: string | undefined
  aside?: ReactNode
  /** Rendered in the card's footer. */
  actions?: ReactNode
  /** If set, the card is read-only and shows this reason. */
  locked?: string | undefined
  children(problems: FormProblems): ReactNode
}

/** A group of settings that are saved together by the page's save button. */
export function SettingsCard(props: SettingsCardProps) {
  const { title, isDirty, state, findProblems, onSave, ofTill, aside, actions, locked, children } = props
  const { changed, saved, saveAll } = useCardsPage()
  const form = useRef<HTMLFormElement>(null)
  const isBusy = state.status === 'busy'
  // Use a layout effect, so that the page registers the change before the next Enter.
  useLayoutEffect(() => {
    if (isDirty && form.current) return changed({ title, isBusy, form: form.current })
    return undefined
  }, [changed, title, isDirty, isBusy])
  const { problems, submit } = useChecked(findProblems ?? (() => ({})), async () => {
    if ((await onSave()) === true)
      saved(props.savedAs ?? (ofTill ? settingsText.savedHere : settingsText.saved))
  })

  return (
    <Card title={title} aside={aside}>
      <form ref={form} onSubmit={submit} noValidate autoComplete="off">
        <fieldset disabled={locked !== undefined} className="grid grid-cols-2 gap-3 p-4">
          <legend className="sr-only">{title}</legend>
          {children(problems)}
        </fieldset>
        {state.status === 'failed' && (
          <div ref={reveal} className="px-4 pb-3">
            <FailureCallout state={state} />
          </div>
        )}
        {(locked || actions) && (
          <div className="flex min-h-12 items-center gap-2 rounded-b-card border-line border-t bg-sunken px-4">
            <p className="grow text-ink-soft">{locked}</p>
            {actions}
          </div>
        )}
        {/* Pressing Enter in a field triggers this button. */}
        <button
          type="submit"
          hidden
          onClick={event => {
            event.preventDefault()
            saveAll()
          }}
        />
      </form>
    </Card>
  )
}
