import { ChevronDown } from 'lucide-react'
import type { KeyboardEventHandler } from 'react'
import { classes } from './classes'
import { controlLook } from './field'

export interface SelectProps<T extends string> {
  label: string
  name?: string
  /** Whether the label is visible above the control, or only read by screen readers. */
  labelShown?: boolean
  value: T
  /** Options with a `group` are listed under that heading, after those without one. */
  options: readonly { value: T; label: string; group?: string }[]
  onValue(value: T): void
  onKeyDown?: KeyboardEventHandler
  disabled?: boolean
  size?: 'small' | 'medium' | 'touch'
}

/** A native select for a short list of options. It works with every keyboard and screen reader. */
export function Select<T extends string>(props: SelectProps<T>) {
  const { label, name, labelShown = true, value, options, onValue, disabled, size = 'medium' } = props
  const optionsIn = (group: string | undefined) =>
    options
      .filter(option => option.group === group)
      .map(option => (
        <option key={option.value} value={option.value}>
          {option.label}
        </option>
      ))
  return (
    <label className="grid content-start gap-1">
      <span className={labelShown ? 'text-label' : 'sr-only'}>{label}</span>
      <span className="relative">
        <select
          name={name}
          value={value}
          disabled={disabled}
          onKeyDown={props.onKeyDown}
          onChange={event => {
            const chosen = options.find(option => option.value === event.target.value)
            if (chosen) onValue(chosen.value)
          }}
          className={classes(
            controlLook,
            'appearance-none pr-7',
            { small: 'h-7', medium: 'h-8', touch: 'h-11' }[size],
          )}
        >
          {optionsIn(undefined)}
          {[...new Set(options.flatMap(({ group }) => group ?? []))].map(group => (
            <optgroup key={group} label={group}>
              {optionsIn(group)}
            </optgroup>
          ))}
        </select>
        <ChevronDown
          size={14}
          aria-hidden
          className="pointer-events-none absolute top-1/2 right-2 -translate-y-1/2 text-ink-faint"
        />
      </span>
    </label>
  )
}
