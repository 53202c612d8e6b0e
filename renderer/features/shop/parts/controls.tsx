import { ChevronLeft } from 'lucide-react'
import { type ComponentProps, type ReactNode, useEffect, useId, useRef } from 'react'
import { Link } from 'wouter'
import { classes } from '../../../ui/classes'
import { useShop } from '../state/venue'
import { text } from '../words'

export { cardLook, Key as Button } from '../../audience/parts/controls'

/** For a link that looks like the primary button. */
export const buttonLook =
  'inline-flex min-h-10 items-center justify-center gap-2 rounded-control bg-accent-fill px-4 py-1 text-on-accent text-tender hover:bg-accent-hover'
export const linkLook = 'text-accent underline underline-offset-2'
/** The column that the header, the pages and the footer share. */
export const columnLook = 'mx-auto w-full max-w-240 px-4'

let hasShownPage = false

/** A page's heading. It names the tab, and takes the focus after navigation so that screen readers announce the page. */
export function Title({
  children,
  className = 'text-figure sm:text-total',
}: {
  children: string
  className?: string
}) {
  const ref = useRef<HTMLHeadingElement>(null)
  const venueName = useShop(state => state.venue?.name)
  useEffect(() => {
    document.title = [children, venueName].filter(Boolean).join(' – ')
  }, [children, venueName])
  useEffect(() => {
    if (hasShownPage) ref.current?.focus({ preventScroll: true })
    hasShownPage = true
  }, [])
  return (
    <h1 ref={ref} tabIndex={-1} className={classes('text-balance tracking-tight', className)}>
      <bdi>{children}</bdi>
    </h1>
  )
}

export const BackLink = ({ href, children }: { href: string; children: string }) => (
  <Link href={href} className="-my-2 -ml-1 flex min-h-10 w-fit items-center gap-1 font-medium text-accent">
    <ChevronLeft aria-hidden className="size-4 shrink-0" />
    {children}
  </Link>
)

const tones = {
  plain: 'border-accent-line bg-accent-soft',
  ok: 'border-ok-line bg-ok-soft',
  warn: 'border-warn-line bg-warn-soft',
  danger: 'border-danger-line bg-danger-soft',
}

interface NoticeProps {
  tone?: keyof typeof tones
  role?: 'alert' | 'status'
  what: string
  next?: string | undefined
  children?: ReactNode
}

export const Notice = ({ tone = 'plain', role, what, next, children }: NoticeProps) => (
  <div
    role={role}
    className={classes('flex flex-wrap items-center gap-3 rounded-control border p-3', tones[tone])}
  >
    <p className="grow basis-52">
      <strong className="block font-semibold">{what}</strong> {next}
    </p>
    {children}
  </div>
)

interface FieldProps extends ComponentProps<'input'> {
  label: string
  hidesLabel?: boolean
  hint?: string
  error?: string | undefined
  onValue(value: string): void
}

/** @param children a button beside the field */
export function Field({ label, hidesLabel, hint, error, onValue, children, ...input }: FieldProps) {
  const id = useId()
  const note = error ?? hint
  return (
    <div className="grid gap-1">
      <label htmlFor={id} className={hidesLabel ? 'sr-only' : 'font-semibold'}>
        {label}
      </label>
      <div className="flex gap-2 *:shrink-0">
        <input
          id={id}
          dir="auto"
          spellCheck={false}
          aria-invalid={error !== undefined}
          aria-describedby={`${id}-note`}
          onChange={event => onValue(event.target.value)}
          className="h-10 w-0 grow rounded-control border border-line-control bg-surface px-3 font-normal text-tender placeholder:text-ink-faint aria-invalid:border-danger"
          {...input}
        />
        {children}
      </div>
      <p
        id={`${id}-note`}
        aria-live="polite"
        className={error ? 'font-medium text-danger' : 'text-ink-soft empty:-mt-1'}
      >
        {note}
      </p>
    </div>
  )
}

/** A line of a bill. */
export const Amount = ({
  label,
  className,
  children,
}: {
  label: string
  className?: string | undefined
  children: string
}) => (
  <p className={classes('flex justify-between gap-3', className)}>
    <bdi>{label}</bdi> <span className="figures shrink-0">{children}</span>
  </p>
)

/** It is not of the type `email`, because Chromium would rewrite an international domain while it is being typed. */
export const EmailField = (props: Omit<FieldProps, 'label'>) => (
  <Field
    name="email"
    label={text.email}
    inputMode="email"
    autoComplete="email"
    autoCapitalize="none"
    maxLength={254}
    required
    {...props}
  />
)
