/* The kiosk's controls. None is smaller than 50 pixels. */
import { ChevronDown, type LucideIcon } from 'lucide-react'
import { type ComponentProps, type ReactNode, useEffect, useId, useRef } from 'react'
import { classes } from '../../../ui/classes'

const kinds = {
  plain: 'border-line-control bg-surface text-ink active:bg-hover',
  primary: 'border-accent-fill bg-accent-fill text-on-accent active:bg-accent-hover',
  quiet: 'border-transparent active:bg-hover/30',
  danger: 'border-danger bg-surface text-danger active:bg-danger-soft',
}

interface KeyProps extends ComponentProps<'button'> {
  kind?: keyof typeof kinds
  icon?: LucideIcon
  isLarge?: boolean
  /** Disables the control but keeps it focusable. */
  isOff?: boolean
}

export function Key({ kind = 'plain', icon: Icon, isLarge, isOff, className, children, ...rest }: KeyProps) {
  return (
    <button
      type="button"
      {...rest}
      {...(isOff && { 'aria-disabled': true, onClick: event => event.preventDefault() })}
      className={classes(
        'inline-flex min-w-10 items-center justify-center gap-2 rounded-control border transition-colors aria-busy:animate-pulse aria-disabled:opacity-40',
        'aria-pressed:border-accent-fill aria-pressed:bg-accent-fill aria-pressed:text-on-accent',
        isLarge ? 'min-h-13 text-title' : 'min-h-10 text-tender',
        Icon && !children ? 'shrink-0' : 'px-3 py-1',
        kinds[kind],
        className,
      )}
    >
      {Icon && <Icon aria-hidden className="size-5 shrink-0" />}
      {children}
    </button>
  )
}

interface ChoiceProps<Value extends string> {
  label: string
  value: Value
  options: readonly (readonly [value: Value, label: string])[]
  onValue(value: NoInfer<Value>): void
  className?: string
}

/** A single-choice control in a swipeable row. It is one tab stop, and the arrow keys change the selection. */
export function Choices<Value extends string>(props: ChoiceProps<Value>) {
  const { label, value, options, onValue, className } = props
  const name = useId()
  return (
    <div
      role="radiogroup"
      aria-label={label}
      className={classes(
        '-m-1.5 flex shrink-0 gap-2 overflow-x-auto p-1.5 [scrollbar-width:none]',
        className,
      )}
    >
      {options.map(([own, words]) => (
        <label
          key={own}
          className="relative grid min-h-10 shrink-0 place-items-center rounded-full border border-line-strong bg-surface px-3 sm:px-4 text-tender has-checked:border-ink has-checked:bg-ink has-checked:text-surface"
        >
          <input
            type="radio"
            name={name}
            checked={own === value}
            onChange={() => onValue(own)}
            className="absolute -inset-px cursor-pointer appearance-none rounded-full size-[calc(100%+2px)]"
          />
          {words}
        </label>
      ))}
    </div>
  )
}

/** A native drop-down list, for choosing from many options. */
export function Picker({ label, value, options, onValue, className }: ChoiceProps<string>) {
  return (
    <div className={classes('relative min-w-0', className)}>
      <select
        aria-label={label}
        value={value}
        onChange={event => onValue(event.target.value)}
        className="h-10 w-full appearance-none truncate rounded-control border border-line-control bg-surface pr-8 pl-3 font-medium"
      >
        {options.map(([own, words]) => (
          <option key={own} value={own} className="py-2.5">
            {words}
          </option>
        ))}
      </select>
      <ChevronDown aria-hidden className="pointer-events-none absolute top-3 right-2.5 size-4" />
    </div>
  )
}

/** A screen's heading. It takes the focus, so that screen readers announce the screen and tabbing starts from it. */
export function Heading({ children, className }: { children: ReactNode; className?: string }) {
  const ref = useRef<HTMLHeadingElement>(null)
  useEffect(() => ref.current?.focus({ preventScroll: true }), [])
  return (
    <h1
      ref={ref}
      tabIndex={-1}
      dir="auto"
      className={classes('text-figure tracking-tight sm:text-total', className)}
    >
      {children}
    </h1>
  )
}

export const cardLook = 'rounded-card border border-line bg-surface shadow-raised'

export const Empty = ({ children }: { children: ReactNode }) => (
  <p className="py-8 text-center font-normal text-ink-soft text-title">{children}</p>
)
