import { type ReactNode, useState } from 'react'
import { Button } from '../../../ui/button'
import { Card } from '../../../ui/card'
import { FailureCallout } from '../../../ui/failure-callout'
import { settingsText } from '../../../ui/text/later'
import type { ActionState } from '../../../ui/use-action'
import { type Problems, useChecked } from '../../../ui/use-form'

export interface SettingsCardProps {
  title: string
  /** The card differs from the saved settings. Only then can it be saved. */
  isDirty: boolean
  state: ActionState
  /** The problems of the typed values, by field name. */
  findProblems(): Problems
  onSave(): Promise<unknown>
  /** The settings apply to this till only, not to every till. */
  ofTill?: boolean
  aside?: ReactNode
  /** Beside the button that saves. */
  actions?: ReactNode
  /** If set, the card is read-only and shows this reason. */
  locked?: string | undefined
  children(problems: Problems): ReactNode
}

/** A group of settings that is saved as one. */
export function SettingsCard(props: SettingsCardProps) {
  const { title, isDirty, state, findProblems, onSave, ofTill, aside, actions, locked, children } = props
  const [saved, setSaved] = useState(false)
  const { problems, submit } = useChecked(findProblems, async () => {
    setSaved(false)
    setSaved((await onSave()) === true)
  })

  return (
    <Card title={title} aside={aside}>
      <form onSubmit={submit} noValidate autoComplete="off">
        <fieldset disabled={locked !== undefined} className="grid grid-cols-2 gap-3 p-4">
          <legend className="sr-only">{title}</legend>
          {children(problems)}
        </fieldset>
        {state.status === 'failed' && (
          <div className="px-4 pb-3">
            <FailureCallout state={state} />
          </div>
        )}
        <div className="flex min-h-12 items-center gap-2 rounded-b-card border-line border-t bg-sunken px-4">
          <p role="status" className="min-w-0 grow truncate text-ink-soft">
            {locked ??
              (isDirty ? (
                <strong className="text-warn">{settingsText.notInForce}</strong>
              ) : (
                saved && (ofTill ? settingsText.savedHere : settingsText.saved)
              ))}
          </p>
          {actions}
          {locked === undefined && (
            <Button type="submit" kind="primary" disabled={!isDirty} busy={state.status === 'busy'}>
              {settingsText.save}
            </Button>
          )}
        </div>
      </form>
    </Card>
  )
}
