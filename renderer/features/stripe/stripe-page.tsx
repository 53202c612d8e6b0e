import { useState } from 'react'
import { usePayments } from '../../stores/payments'
import { terminal } from '../../transport'
import { Callout } from '../../ui/banner'
import { Tag } from '../../ui/chip'
import { FailureCallout } from '../../ui/failure-callout'
import { Page } from '../../ui/page'
import { stripeText as text } from '../../ui/text/later'
import { useRead } from '../../ui/use-latest'
import { useNow } from '../../ui/use-now'
import { Alerts } from '../payments/alerts'
import { paymentTroubles } from '../payments/troubles'
import { AccountCard } from './account-card'
import { KeyCard } from './key-card'
import { PaymentTestCard } from './payment-test-card'

/** Poll, because other tills start, stop and are given the key. */
const readEveryMs = 3_000

/** Connects the venue to Stripe. */
export function StripePage() {
  const [changes, setChanges] = useState(0)
  const now = useNow(readEveryMs)
  const { answer: setup, state } = useRead(() => terminal.stripe.setup(), `${changes} ${now}`)
  const troubles = paymentTroubles(usePayments())
  const readAgain = () => setChanges(before => before + 1)
  return (
    <Page title={text.title} actions={<Tag tone="warn">{text.experimental}</Tag>}>
      <div className="min-h-0 grow overflow-y-auto">
        <div className="grid max-w-3xl gap-3">
          <Alerts />
          {troubles.map(({ is, says, next }) => (
            <Callout key={is} tone="warn" title={says}>
              {next}
            </Callout>
          ))}
          <p className="text-ink-soft">{text.intro}</p>
          {!setup && <FailureCallout state={state} />}
          {setup?.isPractice && !setup.account && (
            <Callout tone="info" title={text.simulated.title}>
              {text.simulated.body}
            </Callout>
          )}
          {setup?.account && <AccountCard setup={setup} onChanged={readAgain} />}
          {/* The test comes first in a venue that has yet to connect a live key. */}
          {setup && !setup.mode && <PaymentTestCard setup={setup} />}
          {setup && <KeyCard setup={setup} onChanged={readAgain} />}
          {setup?.mode && <PaymentTestCard setup={setup} />}
        </div>
      </div>
    </Page>
  )
}
