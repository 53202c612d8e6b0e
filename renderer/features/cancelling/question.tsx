import type { ReactNode } from 'react'
import { Callout } from '../../ui/banner'
import { KeyedButton } from '../../ui/keyed-button'

interface ConfirmationProps {
  ask: string
  warnings?: readonly string[]
  answers: { yes: string; no: string }
  busy: boolean
  onYes(): void
  onNo(): void
  children?: ReactNode
}

/**
 * The final confirmation for an irreversible action. Unlike a `ConfirmPrompt`, it stays open while the user reads the
 * list, and its total keeps updating.
 */
export function Question({ ask, warnings = [], answers, busy, onYes, onNo, children }: ConfirmationProps) {
  return (
    <Callout tone="warn" title={ask}>
      {warnings.map(warning => (
        <p key={warning} className="text-ink">
          {warning}
        </p>
      ))}
      {children}
      <span className="mt-1.5 flex flex-wrap gap-1.5">
        <KeyedButton kind="danger" keys="Alt+Y" busy={busy} onPress={onYes}>
          {answers.yes}
        </KeyedButton>
        <KeyedButton keys="Escape" onPress={onNo}>
          {answers.no}
        </KeyedButton>
      </span>
    </Callout>
  )
}
