import { useEffect, useState } from 'react'
import { currentBill, useTill } from '../../../sale/page-till'
import { amountText, basketText } from '../../../ui/text'
import { LineForm } from '../basket/line-form'
import { clearDigits, useDesk } from '../desk'
import { donate } from './acts'
import { typedDonation } from './typed-donation'

const text = basketText.goods

/** Adds a donation of any amount to the basket. */
export function DonationForm({ currency }: { currency: string }) {
  const [isWrong, setWrong] = useState(false)
  // If the typed amount leaves no change, it could be either the cash or the donation, so let the cashier decide.
  const [dropped] = useState(() => useDesk.getState().typed)
  useEffect(clearDigits, [])
  // The customer may say "keep the change" only after the sale is complete.
  const changeMinor = currentBill().itemCount === 0 && !dropped && useTill.getState().lastSale?.changeMinor
  return (
    <LineForm
      label={text.donation}
      hint={dropped ? text.noChange(dropped) : changeMinor ? text.lastChange : text.donationHint}
      suggested={changeMinor ? amountText(changeMinor, currency) : undefined}
      action={text.add}
      busy={false}
      problem={isWrong ? text.noDonation : undefined}
      onType={() => setWrong(false)}
      onSubmit={typed => {
        const priceMinor = typedDonation(typed, currency)
        if (priceMinor) donate({ kind: 'donation', priceMinor, currency })
        else setWrong(true)
      }}
    />
  )
}
