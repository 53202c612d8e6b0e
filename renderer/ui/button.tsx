import type { ComponentProps, ReactNode } from 'react'
import { classes } from './classes'
import { Kbd, type KeyTip } from './kbd'
import { Spinner } from './spinner'

const kinds = {
  plain: 'border-line-strong bg-surface text-ink enabled:hover:bg-hover',
  primary:
    'border-accent-fill bg-accent-fill text-on-accent enabled:hover:border-accent-hover enabled:hover:bg-accent-hover',
  quiet: 'border-transparent text-ink-soft enabled:hover:bg-hover enabled:hover:text-ink',
  danger: 'border-danger-line bg-surface text-danger enabled:hover:bg-danger-soft',
}

const sizes = {
  small: 'h-7 gap-1.5 px-2.5 text-label',
  /** For several buttons in a narrow row. */
  tight: 'h-7 gap-1 px-1 font-[550] text-meta',
  medium: 'h-8 gap-1.5 px-3 text-label',
  /** Touch size: 44 px. */
  touch: 'h-11 gap-1.5 px-4 text-label',
  'touch-tight': 'h-11 gap-1.5 px-1.5 text-label',
  tender: 'h-13 low:h-11 gap-1.5 px-4 text-tender',
}

export interface ButtonProps extends Omit<ComponentProps<'button'>, 'children'> {
  kind?: keyof typeof kinds
  size?: keyof typeof sizes
  icon?: ReactNode
  /** The keyboard shortcut, shown beside the label. */
  keys?: string | undefined
  /** Shows the shortcut on this side, and only on hover, on focus or while Alt is held. */
  keyTip?: KeyTip | undefined
  /** A request is pending. The button cannot be pressed again, and shows a busy indicator after 200 ms. */
  busy?: boolean
  children: ReactNode
}

/** A button with a text label. For an icon-only button, use `IconButton`. */
export function Button({ kind = 'plain', size = 'medium', icon, keys, busy = false, ...props }: ButtonProps) {
  const { className, children, disabled, keyTip, type = 'button', ...rest } = props
  return (
    <button
      {...rest}
      type={type}
      disabled={disabled || busy}
      aria-busy={busy || undefined}
      className={classes(
        'inline-flex items-center justify-center whitespace-nowrap rounded-control border',
        'disabled:cursor-not-allowed disabled:border-line disabled:bg-sunken disabled:text-ink-off',
        kinds[kind],
        sizes[size],
        keyTip && 'relative',
        className,
      )}
    >
      {busy ? <Spinner /> : icon}
      {children}
      {keys && (
        <Kbd onFill={kind === 'primary'} tip={keyTip}>
          {keys}
        </Kbd>
      )}
    </button>
  )
}

/** A square button that shows only an icon; `label` is its name. */
export function IconButton({
  label,
  size = 'medium',
  className,
  ...rest
}: ComponentProps<'button'> & { label: string; size?: 'small' | 'medium' | 'touch' }) {
  return (
    <button
      type="button"
      {...rest}
      aria-label={label}
      title={label}
      className={classes(
        'inline-grid shrink-0 place-items-center rounded-control text-ink-soft',
        'enabled:hover:bg-hover enabled:hover:text-ink disabled:cursor-not-allowed disabled:text-ink-off',
        size === 'small' ? 'size-7' : size === 'medium' ? 'size-8' : 'size-11',
        className,
      )}
    />
  )
}
