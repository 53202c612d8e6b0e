import type { ReactNode } from 'react'
import { Button } from './button'
import { ConfirmPrompt } from './confirm-prompt'
import { basketText, counterText } from './text'
import type { failureSentence } from './text/failures'

interface FormFootProps {
  failure: ReturnType<typeof failureSentence> | undefined
  onLeave(): void
  /** The form has done its work, so leaving it takes nothing back. */
  isDone?: boolean
  /** The button that sends the form. */
  children: ReactNode
}

/** The end of a form in the basket: why it failed, and its buttons. */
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
