import { HandHeart } from 'lucide-react'
import { useRef, useState } from 'react'
import { amountText, typedMinor } from '#shared/base/money'
import { isOddChange, isOddKeptChange } from '#shared/drawers/plausible'
import { useTerminal } from '../../../stores/terminal'
import { Button } from '../../../ui/button'
import { confirmIfNeeded } from '../../../ui/confirm-prompt'
import { MoneyField } from '../../../ui/money-field'
import { basketText, formatMoney } from '../../../ui/text'
import { usePageKeys } from '../../../ui/use-page-keys'
import { KeepsTyped } from '../../selling/basket/keeps-typed'
import { clearDigits, useDesk } from '../../selling/desk'
import { typedDonation } from '../../selling/goods/typed-donation'

const text = basketText.goods

interface DonationRowProps {
  currency: string
  /** The amount due, excluding the donation. */
  dueMinor: number
  donationMinor: number
  onDonation(minor: number): void
}

/** Adds a donation to a payment: either the change from the cash entered, or any amount. */
export function DonationRow({ currency, dueMinor, donationMinor, onDonation }: DonationRowProps) {
  const takesDonations = useTerminal(({ welcome }) => welcome?.goods?.takesDonations)
  /** The amount in the field, while the field is open. */
  const [typed, setTyped] = useState<string>()
  const typedNow = typed?.trim() ? typedDonation(typed.trim(), currency) : 0
  const isUsual = (minor: number | undefined) =>
    minor !== undefined && (minor === donationMinor || !isOddChange(minor, currency))
  const field = useRef<HTMLDivElement>(null)
  /** The part of the donation that comes from change, and the cash tendered that produced it. */
  const [kept, setKept] = useState<{ changeMinor: number; cashMinor: number }>()
  /** A cash amount that was entered but left no change to donate. */
  const [short, setShort] = useState('')
  /** The donation that Esc restores. */
  const before = useRef(0)
  /** An ordinary amount applies immediately, so that the next key or click can take the payment. */
  function type(sum: string) {
    setTyped(sum)
    setKept(undefined)
    const minor = typedDonation(sum.trim(), currency)
    onDonation(minor && !isOddChange(minor, currency) ? minor : 0)
  }
  function take(minor: number) {
    setTyped(undefined)
    confirmIfNeeded(
      !isUsual(minor) && text.largeDonation(formatMoney(minor, currency)),
      () => onDonation(minor),
      () => setTyped(''),
    )
  }
  /**
   * As at the counter, a donation that the customer specified is kept. Donated change is replaced when a new cash amount
   * is entered.
   */
  function begin() {
    const cash = useDesk.getState().typed
    const cashMinor = typedMinor(cash, currency) ?? 0
    const namedMinor = donationMinor - (cash === '' ? 0 : (kept?.changeMinor ?? 0))
    const changeMinor = cashMinor - dueMinor - namedMinor
    if (typed === undefined) before.current = namedMinor
    if (cash !== '') setKept(undefined)
    setShort(changeMinor > 0 ? '' : cash)
    clearDigits()
    onDonation(namedMinor)
    if (changeMinor <= 0) return setTyped(namedMinor > 0 ? amountText(namedMinor, currency) : '')
    setTyped(undefined)
    confirmIfNeeded(
      isOddKeptChange(changeMinor, cashMinor, currency) &&
        text.largeDonation(formatMoney(changeMinor, currency)),
      () => {
        setKept({ changeMinor, cashMinor })
        onDonation(namedMinor + changeMinor)
      },
      clearDigits,
    )
  }
  usePageKeys({ 'Ctrl+D': takesDonations && begin }, { keepsFocus: true })
  if (!takesDonations) return null
  if (typed === undefined)
    return (
      <>
        <Button
          size="small"
          className="justify-self-start"
          icon={<HandHeart size={14} aria-hidden />}
          keys="Ctrl+D"
          onClick={begin}
        >
          {donationMinor > 0 ? `${text.donation}: ${formatMoney(donationMinor, currency)}` : text.donation}
        </Button>
        {kept && kept.cashMinor !== dueMinor + donationMinor && (
          <p role="alert" className="text-label text-warn">
            {text.changeStale(formatMoney(kept.cashMinor, currency))}
          </p>
        )}
      </>
    )
  return (
    <div ref={field}>
      <MoneyField
        name="donation"
        label={text.donation}
        currency={currency}
        autoFocus
        onFocus={({ target }) => target.select()}
        hint={short && text.noChange(short)}
        value={typed}
        error={typedNow === undefined ? text.noDonation : undefined}
        onValue={type}
        onKeyDown={event => {
          if (event.key !== 'Enter' && event.key !== 'Escape') return
          // This key press only closes the field. The next one goes to the form.
          event.preventDefault()
          event.stopPropagation()
          if (event.key === 'Escape') {
            setTyped(undefined)
            onDonation(before.current)
          } else if (typedNow !== undefined) take(typedNow)
        }}
      />
      {!isUsual(typedNow) && <KeepsTyped form={field} />}
    </div>
  )
}
