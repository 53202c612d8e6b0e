import { HandHeart } from 'lucide-react'
import { useRef, useState } from 'react'
import { amountText, typedMinor } from '#shared/base/money'
import { isOddChange } from '#shared/drawers/plausible'
import { useTerminal } from '../../../stores/terminal'
import { Button } from '../../../ui/button'
import { unlessDoubtful } from '../../../ui/doubt'
import { MoneyField } from '../../../ui/money-field'
import { basketText, formatMoney } from '../../../ui/text'
import { usePageKeys } from '../../../ui/use-page-keys'
import { KeepsTyped } from '../../selling/basket/keeps-typed'
import { clearDigits, useDesk } from '../../selling/desk'
import { typedDonation } from '../../selling/goods/typed-donation'

const text = basketText.goods

interface DonationRowProps {
  currency: string
  /** What is to pay, without the donation. */
  dueMinor: number
  donationMinor: number
  onDonation(minor: number): void
}

/** A donation beside a payment: the change of the cash that is typed, or any sum. */
export function DonationRow({ currency, dueMinor, donationMinor, onDonation }: DonationRowProps) {
  const takesDonations = useTerminal(({ welcome }) => welcome?.goods?.takesDonations)
  /** The sum in the field, while that is open. */
  const [typed, setTyped] = useState<string>()
  const typedNow = typed?.trim() ? typedDonation(typed.trim(), currency) : 0
  const isUsual = (minor: number | undefined) =>
    minor !== undefined && (minor === donationMinor || !isOddChange(minor, currency))
  const field = useRef<HTMLDivElement>(null)
  /** The cash whose change was kept. */
  const [cashMinor, setCash] = useState<number>()
  /** The donation to which Esc returns. */
  const before = useRef(0)
  /** A usual sum counts at once, so that the next key or click can take the money. */
  function type(sum: string) {
    setTyped(sum)
    const minor = typedDonation(sum.trim(), currency)
    onDonation(minor && !isOddChange(minor, currency) ? minor : 0)
  }
  function take(minor: number, correct = () => setTyped('')) {
    setTyped(undefined)
    unlessDoubtful(
      !isUsual(minor) && text.largeDonation(formatMoney(minor, currency)),
      () => onDonation(minor),
      correct,
    )
  }
  function begin() {
    if (typed === undefined) before.current = donationMinor
    const changeMinor = (typedMinor(useDesk.getState().typed, currency) ?? 0) - dueMinor
    // Cash that differs from the last replaces the change that was kept of that.
    setCash(changeMinor > 0 ? dueMinor + changeMinor : undefined)
    if (changeMinor > 0) {
      clearDigits()
      take(changeMinor, clearDigits)
    } else setTyped(donationMinor > 0 ? amountText(donationMinor, currency) : '')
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
        {cashMinor !== undefined && donationMinor > 0 && cashMinor !== dueMinor + donationMinor && (
          <p role="alert" className="text-label text-warn">
            {text.changeStale(formatMoney(cashMinor, currency))}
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
        value={typed}
        error={typedNow === undefined ? text.noDonation : undefined}
        onValue={type}
        onKeyDown={event => {
          if (event.key !== 'Enter' && event.key !== 'Escape') return
          // This key ends the field, and only the next one is for the form.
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
