import { type ReactNode, useEffect, useRef, useState } from 'react'
import { Button } from '../../../ui/button'
import { controlLook } from '../../../ui/field'
import { basketText, counterText } from '../../../ui/text'
import { useCounterForm } from '../use-counter-form'
import { closeTool } from './basket-tool'
import { KeepsTyped } from './keeps-typed'

/** A one-line form for typing or scanning. Esc closes it, and Enter submits it wherever the focus is. Rejected text is kept. */
export function LineForm(props: {
  label: string
  hint?: string
  /** The field's initial value. Typing replaces it. */
  suggested?: string | undefined
  /** Whether scanned vouchers and gift cards go into this field. */
  takesCodes?: boolean
  action: ReactNode
  busy: boolean
  problem: string | undefined
  onType?(): void
  onSubmit(text: string): void
}) {
  const { label, hint, suggested = '', takesCodes, action, busy, problem, onType, onSubmit } = props
  const [text, setText] = useState(suggested)
  const field = useRef<HTMLInputElement>(null)
  useEffect(() => {
    field.current?.focus()
    field.current?.select()
  }, [])
  const submit = () => {
    if (!busy) onSubmit(text.trim())
  }
  const form = useCounterForm(submit, closeTool)
  return (
    <form {...form} className="grid gap-1 border-line border-t bg-sunken px-4 py-2">
      <label className="grid gap-1 text-label">
        {label}
        <span className="flex gap-1.5">
          <input
            ref={field}
            value={text}
            data-takes-scans={takesCodes ? 'known-code' : undefined}
            data-scan-enters
            autoComplete="off"
            spellCheck={false}
            aria-invalid={problem !== undefined || undefined}
            onChange={event => {
              setText(event.target.value)
              onType?.()
            }}
            className={`${controlLook} h-11`}
          />
          <Button type="submit" kind="primary" size="touch" keys={counterText.keys.enter} busy={busy}>
            {action}
          </Button>
        </span>
      </label>
      {text.trim() !== '' && !busy && <KeepsTyped form={form.ref} />}
      <div className="flex items-center justify-between gap-2">
        {problem ? (
          <p role="alert" className="line-clamp-3 text-danger text-meta [overflow-wrap:anywhere]">
            {problem}
          </p>
        ) : (
          <p className="text-ink-faint text-meta">{hint}</p>
        )}
        <Button kind="quiet" size="small" keys={counterText.keys.escape} onClick={closeTool}>
          {basketText.cancel}
        </Button>
      </div>
    </form>
  )
}
