import { useEffect, useId, useRef, useState } from 'react'
import { readableAddress } from '#shared/base/readable-address'
import type { BuyerName } from '#shared/orders/find-orders'
import { currentBasket, useTill } from '../../../../sale/page-till'
import { useCustomers } from '../../../../stores/customers'
import { Button } from '../../../../ui/button'
import { classes } from '../../../../ui/classes'
import { controlLook } from '../../../../ui/field'
import { PasswordMark } from '../../../../ui/password-mark'
import { buyerText } from '../../../../ui/text'
import { failureSentence } from '../../../../ui/text/failures'
import { keysWaitForForm, useFormAction } from '../../../../ui/use-form-action'
import { useOwnKeys } from '../../../../ui/use-own-keys'
import { KeepsTyped } from '../keeps-typed'
import { takeLanguageOf } from '../ticket-language'
import { NewCustomerForm } from './new-customer-form'

/** Finds a customer for the basket, or creates a new one. */
export function BuyerSearch({ onClose }: { onClose(): void }) {
  const [text, setText] = useState('')
  const [at, setAt] = useState(0)
  const [isNew, setNew] = useState(false)
  /** An Enter that was pressed before the results for `text` arrived. It waits for them, and so do the keys after it. */
  const [early, setEarly] = useState<{ text: string; settle(isChosen: boolean): void }>()
  const { found, failure } = useCustomers(text)
  const input = useRef<HTMLInputElement>(null)
  const listId = useId()
  const { state, busy, run } = useFormAction(
    async ({ username, name, language, accessNeeds, taxExemption }: BuyerName) => {
      useTill.setState({ buyer: { username, name, accessNeeds, taxExemption } })
      takeLanguageOf(language)
      onClose()
    },
  )
  useEffect(() => {
    if (!isNew) input.current?.focus()
  }, [isNew])

  useEffect(() => {
    if (failure) setEarly(undefined)
    if (!early || found?.text !== early.text) return
    setEarly(undefined)
    const [first] = found.customers
    if (first) void run(first)
    else setNew(true)
    early.settle(true)
  }, [early, found, failure, run])
  useEffect(() => () => early?.settle(false), [early])

  const typed = text.trim()
  const customers = found?.customers ?? []
  /** The index after the last customer: the option that creates a new customer. */
  const last = customers.length
  const chosen = Math.min(at, last)

  function choose(n: number) {
    const customer = customers[n]
    if (customer) void run(customer)
    else setNew(true)
  }

  // This field opens automatically after a season ticket is added, just when a cashier would type the cash amount.
  const isCash = /^\d{1,4}([.,]\d{0,2})?$/.test(typed) && currentBasket()?.lines.some(line => line.season)
  const isListed = typed !== '' && !isCash

  function enter() {
    if (!isListed) input.current?.focus()
    else if (found?.text === typed) choose(chosen)
    else if (!failure) void keysWaitForForm(new Promise(settle => setEarly({ text: typed, settle })))
  }

  const root = useOwnKeys({
    Escape: onClose,
    Enter: enter,
    ArrowDown: () => setAt(Math.min(last, chosen + 1)),
    ArrowUp: () => setAt(Math.max(0, chosen - 1)),
  })
  if (isNew)
    return (
      <NewCustomerForm name={typed} onMade={customer => void run(customer)} onBack={() => setNew(false)} />
    )
  const problem = failure ?? (state.status === 'failed' ? state.failure : undefined)
  return (
    <section
      ref={root}
      aria-label={buyerText.buyer}
      className="shrink-0 border-line border-t bg-sunken px-4 py-2"
    >
      <div className="flex gap-1.5">
        <input
          ref={input}
          role="combobox"
          aria-label={buyerText.search}
          aria-expanded={isListed}
          aria-controls={listId}
          aria-activedescendant={isListed ? `${listId}-${chosen}` : undefined}
          placeholder={buyerText.search}
          autoComplete="off"
          maxLength={120}
          value={text}
          onChange={event => {
            setText(event.target.value)
            setEarly(undefined)
            setAt(0)
          }}
          className={classes(controlLook, 'h-11')}
        />
        <Button size="touch" keys={buyerText.keys.escape} onClick={onClose}>
          {buyerText.cancel}
        </Button>
      </div>
      {problem !== undefined && (
        <p role="alert" className="mt-1 text-danger text-meta">
          {failureSentence(problem).what}
        </p>
      )}
      {isListed && <KeepsTyped form={root} />}
      {isCash && (
        <p role="alert" className="mt-1 text-meta text-warn">
          {buyerText.nameFirst}
        </p>
      )}
      {isListed && (
        <div id={listId} role="listbox" aria-label={buyerText.found} className="mt-1 grid">
          {[...customers, undefined].map((customer, n) => (
            // biome-ignore lint/a11y/useKeyWithClickEvents: the keys are the field's
            <div
              key={customer?.username ?? ''}
              id={`${listId}-${n}`}
              role="option"
              tabIndex={-1}
              aria-selected={n === chosen}
              onClick={() => !busy && choose(n)}
              onPointerMove={() => setAt(n)}
              className={classes(
                'flex h-11 cursor-pointer items-center gap-2 rounded-control px-2',
                n === chosen && 'bg-accent-soft',
              )}
            >
              {customer ? (
                <span className="min-w-0">
                  <span dir="auto" className="block truncate text-label leading-4.25">
                    {customer.name}
                  </span>
                  <span className="block truncate text-ink-faint text-meta leading-3.75">
                    {[customer.accessNeeds, readableAddress(customer.email) ?? customer.phone]
                      .filter(Boolean)
                      .join(' · ')}
                  </span>
                </span>
              ) : (
                <span className="truncate text-accent text-label">{buyerText.make(typed)}</span>
              )}
              {customer && <PasswordMark customer={customer} />}
            </div>
          ))}
        </div>
      )}
    </section>
  )
}
