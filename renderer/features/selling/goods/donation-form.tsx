import { useEffect, useState } from 'react'
import { basketText } from '../../../ui/text'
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
  return (
    <LineForm
      label={text.donation}
      hint={dropped ? text.noChange(dropped) : text.donationHint}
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
