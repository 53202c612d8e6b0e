import type { ReactNode } from 'react'
import { Button } from './button'
import { ConfirmPrompt } from './confirm-prompt'
import { basketText, counterText } from './text'
import type { failureSentence } from './text/failures'

interface FormFootProps {
  failure: ReturnType<typeof failureSentence> | undefined
  onLeave(): void
  /** The form's action has completed, so leaving the form cancels nothing. */
  isDone?: boolean
  /** The submit button. */
  children: ReactNode
}

/** The footer of a form in the basket, with its error message and buttons. */
export function FormFoot({ failure, onLeave, isDone, children }: FormFootProps) {
  return (
    <>
      {failure && (
        <p role="alert" className="text-danger text-meta">
          {failure.what} {failure.next}
        </p>
      )}
      <ConfirmPrompt />
      <div className="flex justify-end gap-1.5">
        <Button kind="quiet" size="touch" keys={counterText.keys.escape} onClick={onLeave}>
          {isDone ? basketText.close : basketText.cancel}
        </Button>
        {children}
      </div>
    </>
  )
}
