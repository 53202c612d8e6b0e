import { type ComponentProps, type FormEvent, type ReactNode, useId } from 'react'
import { classes } from '../../../ui/classes'
import type { ActionState } from '../../../ui/use-action'
import { useWelcome } from '../state/visit'
import { type KioskError, troubleOf } from '../troubles'
import { cardLook, Key } from './controls'
import { TroubleWords } from './trouble-words'

interface InputProps extends ComponentProps<'input'> {
  onValue(value: string): void
}

/** A single-line text input. On the foyer kiosk, it uses the on-screen keyboard and the browser does not save its value. */
export function Input({ onValue, className, ...rest }: InputProps) {
  const isShared = useWelcome().at === 'foyer'
  // Browsers offer to save the contents of password fields, so the foyer kiosk uses a masked text field instead.
  const isMasked = isShared && rest.type === 'password'
  return (
    <input
      dir="auto"
      spellCheck={false}
      {...rest}
      {...(isShared && { autoComplete: 'off', inputMode: 'none', 'data-screen-keys': true })}
      {...(isMasked && { type: 'text' })}
      onChange={event => onValue(event.target.value)}
      className={classes(
        'h-10 w-full min-w-0 scroll-my-12 rounded-control border border-line-control bg-surface px-3 font-normal text-tender placeholder:text-ink-faint aria-invalid:border-danger',
        isMasked && '[-webkit-text-security:disc]',
        className,
      )}
    />
  )
}

export function Field(props: InputProps & { label: string; hint?: string; error?: string | undefined }) {
  const { label, hint, error, ...input } = props
  const id = useId()
  const note = error ?? hint
  return (
    <div className="grid gap-1">
      <label htmlFor={id} className="font-semibold">
        {label}
      </label>
      <Input id={id} aria-invalid={error !== undefined} aria-describedby={note && `${id}-note`} {...input} />
      {note && (
        <p id={`${id}-note`} className={error ? 'font-medium text-danger' : 'text-ink-soft'}>
          {note}
        </p>
      )}
    </div>
  )
}

interface KioskFormProps {
  title: string
  /** The button's label. */
  does: string
  kind?: 'primary' | 'danger'
  form: { submit(event: FormEvent<HTMLFormElement>): void; action?: { state: ActionState } }
  explain?(failure: unknown): KioskError
  children: ReactNode
}

/** A card with fields, one button and any error message. */
export function Form({ title, does, kind = 'primary', form, explain = troubleOf, children }: KioskFormProps) {
  const state = form.action?.state
  return (
    <form
      noValidate
      aria-label={title}
      onSubmit={form.submit}
      className={classes(cardLook, 'grid gap-3 p-4')}
    >
      <h2 className="text-title">{title}</h2>
      {children}
      {state?.status === 'failed' && (
        <div role="alert" className="rounded-control bg-danger-soft p-3">
          <TroubleWords trouble={explain(state.failure)} />
        </div>
      )}
      <Key type="submit" kind={kind} aria-busy={state?.status === 'busy'}>
        {does}
      </Key>
    </form>
  )
}

/** Cards side by side, where there is room. */
export const Columns = ({ children }: { children: ReactNode }) => (
  <div className="grid grid-cols-[repeat(auto-fill,minmax(min(100%,--spacing(84)),1fr))] items-start gap-4">
    {children}
  </div>
)
