import type { KeyboardEvent } from 'react'
import { readableAddress } from '#shared/base/readable-address'
import type { BuyerName } from '#shared/orders/find-orders'
import { Kbd } from './kbd'
import { PasswordMark } from './password-mark'

/** Moves the focus to the next or previous choice inside `root`. Moving up from the first choice focuses the first field. */
export function focusChoice(root: HTMLElement | null, by: 1 | -1): void {
  const all = [...(root?.querySelectorAll<HTMLElement>('[data-choice]') ?? [])]
  const at = all.indexOf(document.activeElement as HTMLElement)
  const next = at === 0 && by < 0 ? root?.querySelector('input') : all[at + by]
  next?.focus()
}

/** A key handler that lets the arrow keys move between the choices inside its element. */
export function onChoiceKeys(event: KeyboardEvent<HTMLElement>): void {
  const { key, target, currentTarget } = event
  if (!['ArrowDown', 'ArrowUp'].includes(key) || (target as Element).matches('select, textarea')) return
  event.preventDefault()
  focusChoice(currentTarget, key === 'ArrowDown' ? 1 : -1)
}

/** A short list of customers to choose from. An enclosing element handles the arrow keys with `onChoiceKeys`. */
export function CustomerChoices(props: {
  title: string
  customers: readonly BuyerName[]
  onChoose(customer: BuyerName): void
}) {
  const { title, customers, onChoose } = props
  if (customers.length === 0) return null
  return (
    <section aria-label={title} className="grid min-w-0 grid-cols-1 gap-0.5">
      <p role="status" className="flex items-center gap-1.5 text-label text-warn">
        {title} <Kbd>↓</Kbd>
      </p>
      {customers.map(customer => (
        <button
          key={customer.username}
          type="button"
          data-choice
          onClick={() => onChoose(customer)}
          className="flex h-8 low:h-7 items-center justify-between gap-3 rounded-control border border-line bg-surface px-2 text-left hover:bg-hover focus:bg-accent-soft"
        >
          <bdi className="truncate text-label">{customer.name}</bdi>
          <PasswordMark customer={customer} />
          <span className="max-w-1/2 shrink-0 truncate text-ink-faint text-meta">
            {readableAddress(customer.email) ?? customer.phone}
          </span>
        </button>
      ))}
    </section>
  )
}
