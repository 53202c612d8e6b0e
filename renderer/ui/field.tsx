import { type ComponentProps, type ReactNode, useId } from 'react'
import { classes } from './classes'

/** The style of text inputs and selects. */
export const controlLook = classes(
  'w-full rounded-control border border-line-control bg-surface px-2.5 text-ink placeholder:text-ink-faint',
  'hover:border-ink-faint disabled:cursor-not-allowed disabled:border-line disabled:bg-sunken disabled:text-ink-off',
  'aria-invalid:border-danger-fill focus-visible:outline-offset-0',
)

export interface TextFieldProps extends Omit<ComponentProps<'input'>, 'size' | 'defaultValue' | 'value'> {
  label: string
  value: string
  onValue(value: string): void
  /** A hint about what to type, if the label is not enough. */
  hint?: ReactNode
  /** Why the input is invalid; screen readers read it with the field. */
  error?: string | undefined
  size?: 'medium' | 'touch'
  /** Whether the label is visible above the control, or only read by screen readers. */
  labelShown?: boolean
  /** The unit, shown at the field's right end: `%`, `minutes`. */
  unit?: string
  /** Shows the unit at the left end instead, as for a currency sign. */
  isUnitFirst?: boolean
  /** A button at the field's right end. */
  tool?: ReactNode
}

/** A labelled single-line text field. */
export function TextField(props: TextFieldProps) {
  const { label, value, onValue, hint, error, size = 'medium', labelShown = true, ...more } = props
  const { unit, isUnitFirst = false, tool, ...input } = more
  const ownId = useId()
  const { id = ownId } = input
  const noteId = `${ownId}-note`
  const note = error || hint
  const control = (
    <input
      aria-invalid={error !== undefined || undefined}
      {...input}
      id={id}
      aria-describedby={classes(input['aria-describedby'], Boolean(note) && noteId) || undefined}
      value={value}
      onChange={event => {
        input.onChange?.(event)
        onValue(event.target.value)
      }}
      className={classes(
        controlLook,
        size === 'touch' ? 'h-11' : 'h-8',
        tool !== undefined && 'pr-9',
        input.className,
      )}
      style={
        unit ? { [isUnitFirst ? 'paddingLeft' : 'paddingRight']: `${unit.length * 7 + 16}px` } : undefined
      }
    />
  )
  return (
    <div className="grid content-start gap-1">
      <label htmlFor={id} className={labelShown ? 'text-label' : 'sr-only'}>
        {label}
      </label>
      {unit ? (
        <span className="relative">
          {control}
          <span
            aria-hidden
            className={classes(
              'pointer-events-none absolute inset-y-0 flex items-center text-ink-faint text-meta',
              isUnitFirst ? 'left-2.5' : 'right-2.5',
            )}
          >
            {unit}
          </span>
        </span>
      ) : tool ? (
        <span className="relative">
          {control}
          <span className="absolute inset-y-0 right-0.5 flex items-center">{tool}</span>
        </span>
      ) : (
        control
      )}
      {note && (
        <div id={noteId} className={classes('text-meta', error ? 'text-danger' : 'text-ink-faint')}>
          {note}
        </div>
      )}
    </div>
  )
}
