import {
  type FormEvent,
  type KeyboardEvent as FormKey,
  type ReactNode,
  useEffect,
  useRef,
  useState,
} from 'react'
import { keptGoods } from '#shared/codes/goods'
import type { OrderView } from '#shared/orders/find-orders'
import type { TicketLine } from '#shared/orders/order'
import { keptLines } from '#shared/orders/order-rules'
import type { useSupervisor } from '../../../stores/approvals'
import { AdmittedWarning } from '../../../ui/admitted-warning'
import { ApprovalFields } from '../../../ui/approval-fields'
import { Button } from '../../../ui/button'
import { classes } from '../../../ui/classes'
import { ConfirmPrompt, confirmIfNeeded } from '../../../ui/confirm-prompt'
import { Kbd } from '../../../ui/kbd'
import { approvalText } from '../../../ui/text'
import { ordersText } from '../../../ui/text/later'
import { useMeantEnter } from '../../../ui/use-meant-enter'

/** The fields that receive digits typed while no text field has the focus: the PIN field, or else the field marked by the form. */
const digitFields = ['input[type=password]', 'input[data-takes-digits]']
const besideChosen = 'fieldset:has([type=radio]:checked) [type=radio]:not(:checked)'
const isText = (focused: Element | null) =>
  focused?.matches('input:not([type=radio], [type=checkbox]), textarea, select') === true

/** The props passed to every action form. */
export interface ActFormProps {
  view: OrderView
  /** The tickets selected on the left. */
  chosen: readonly TicketLine[]
  /** The selected goods, by their position in the order. */
  chosenGoods: readonly number[]
  busy: boolean
  onLeave(): void
}

/** Whether only part of the order is selected. If so, an action on the whole order must point this out. */
export function isPartChosen({ view: { order }, chosen, chosenGoods }: ActFormProps): boolean {
  const count = chosen.length + chosenGoods.length
  return count > 0 && count < keptLines(order).length + keptGoods(order).length
}

/**
 * The frame for an action's form, with a supervisor PIN field if approval is needed. Enter confirms and Esc cancels. The
 * initial focus goes to a required field, the PIN, the first field or the button, in that order of preference. Digits
 * reach their field even after the focus has moved.
 */
export function Form(props: {
  title: string
  confirm: string
  kind?: 'primary' | 'danger'
  disabled?: boolean
  /** A confirmation question shown before the action runs. Enter does not answer it. */
  question?: string | false
  busy: boolean
  supervisor?: ReturnType<typeof useSupervisor>
  onConfirm(): void
  onLeave(): void
  children?: ReactNode
}) {
  const { title, confirm, kind = 'primary', busy, supervisor, onConfirm, onLeave, children } = props
  const disabled = props.disabled === true || supervisor?.missing !== undefined
  const form = useRef<HTMLFormElement>(null)
  const enter = useMeantEnter()
  const [isTried, setTried] = useState(false)
  const asksApproval = supervisor?.isNeeded === true
  useEffect(() => {
    const first = asksApproval
      ? 'input[type=password], input[name=alone]'
      : `input:not(${besideChosen}), button[type=submit]`
    // Blur the button that opened the form, so that it does not receive the next Enter.
    if (document.activeElement instanceof HTMLElement) document.activeElement.blur()
    const field =
      form.current?.querySelector<HTMLElement>('[data-comes-first]') ??
      form.current?.querySelector<HTMLElement>(first)
    field?.focus()
  }, [asksApproval])

  useEffect(() => {
    const onKeyDown = (event: KeyboardEvent) => {
      const focused = document.activeElement
      if (event.defaultPrevented || event.ctrlKey || event.altKey || event.metaKey || isText(focused)) return
      // Moving the focus during keydown sends the character to the newly focused field.
      if (/^[\d.,]$/.test(event.key)) {
        const field = digitFields
          .map(digitField => form.current?.querySelector<HTMLInputElement>(digitField))
          .find(Boolean)
        field?.focus()
        // The first digit replaces a suggested amount.
        if (field?.type !== 'password') field?.select()
      } else if (event.key === 'Enter' && !event.repeat && !focused?.matches('button, a')) {
        event.preventDefault()
        form.current?.requestSubmit()
      }
    }
    window.addEventListener('keydown', onKeyDown)
    return () => window.removeEventListener('keydown', onKeyDown)
  }, [])

  function submit(event: FormEvent) {
    event.preventDefault()
    if (!disabled && !busy && enter.isMeant()) confirmIfNeeded(props.question, onConfirm)
  }

  function onKeyDown(event: FormKey) {
    const lacksPin = event.key === 'Enter' && supervisor?.missing !== undefined
    setTried(lacksPin)
    // Move the focus, or the PIN would be typed into the reason field.
    if (lacksPin && isText(document.activeElement))
      form.current?.querySelector<HTMLElement>('[type=password]')?.focus()
    if (event.key === 'Enter' && !enter.isMeant()) event.preventDefault()
  }

  return (
    <form
      ref={form}
      onSubmit={submit}
      onKeyDown={onKeyDown}
      noValidate
      autoComplete="off"
      aria-label={title}
      className="grid gap-3"
    >
      <h2 className="text-panel">{title}</h2>
      <AdmittedWarning count={supervisor?.admitted} />
      {children}
      {supervisor?.isNeeded && (
        <div className="grid gap-1.5">
          <p className="text-ink-soft">{ordersText.needsApproval}</p>
          <ApprovalFields
            {...supervisor.fields}
            error={isTried && supervisor.missing ? approvalText.missing[supervisor.missing] : undefined}
          />
        </div>
      )}
      {props.question ? (
        <ConfirmPrompt answers={{ yes: confirm, no: ordersText.leave }} />
      ) : (
        <ConfirmPrompt />
      )}
      {enter.refusal}
      <div className="flex flex-wrap gap-1.5">
        <Button
          type="submit"
          kind={kind}
          size="touch"
          busy={busy}
          disabled={disabled}
          keys={ordersText.keys.enter}
          className="grow font-semibold"
        >
          {props.question ? ordersText.goOn : confirm}
        </Button>
        <Button size="touch" keys={ordersText.keys.escape} onClick={onLeave}>
          {ordersText.leave}
        </Button>
      </div>
    </form>
  )
}

/** A small set of touch-sized option tiles. The arrow keys move between them. */
export function Choices<T extends string>(props: {
  label: string
  value: T | undefined
  options: readonly { value: T; label: string; hint?: string | undefined; keys?: string | undefined }[]
  columns?: 1 | 2
  onValue(value: T): void
}) {
  const { label, value, options, columns = 2, onValue } = props
  return (
    <fieldset className="grid gap-1">
      <legend className="mb-1 text-label">{label}</legend>
      <div className={classes('grid gap-1.5', columns === 2 && 'grid-cols-2')}>
        {options.map(option => (
          <label
            key={option.value}
            className={classes(
              'flex min-h-11 cursor-pointer items-center gap-2.5 rounded-control border px-3 py-1 transition-colors',
              'has-focus-visible:outline-2 has-focus-visible:outline-accent-fill has-focus-visible:outline-offset-2',
              option.value === value
                ? 'border-accent-fill bg-accent-soft text-accent'
                : 'border-line-strong bg-surface hover:bg-hover',
            )}
          >
            <input
              type="radio"
              name={label}
              checked={option.value === value}
              onChange={() => onValue(option.value)}
              className="size-4 shrink-0 accent-accent-fill outline-none"
            />
            <span className="min-w-0 grow">
              <span className="block text-label">{option.label}</span>
              {option.hint && <span className="block text-ink-soft text-meta">{option.hint}</span>}
            </span>
            {option.keys && (
              <span aria-hidden>
                <Kbd>{option.keys}</Kbd>
              </span>
            )}
          </label>
        ))}
      </div>
    </fieldset>
  )
}

/** Previews an amount that an action will charge or refund. */
export function Sum({ name, children }: { name: string; children: ReactNode }) {
  return (
    <p className="flex items-baseline justify-between gap-3 rounded-control bg-sunken px-3 py-2">
      <span className="text-ink-soft">{name}</span>
      <span className="figures text-figure">{children}</span>
    </p>
  )
}
