import type Stripe from 'stripe'
import { currencyDigits } from '#shared/base/currencies'
import type { CardOutcome, CardProblem, NotDone } from '#shared/cards/card-terminal'
import { isRefusal } from '#shared/contract/refusals'
import type { CardListener, Task } from '../driver'

export const notDone = (why: CardProblem): NotDone => ({ is: 'not-done', why })

const problems: Record<string, CardProblem> = {
  amount_too_small: 'too-small',
  connection_error: 'no-bank',
  customer_canceled: 'aborted',
  resource_missing: 'reader-unknown',
  terminal_reader_busy: 'busy',
  terminal_reader_offline: 'reader-offline',
  terminal_reader_timeout: 'reader-offline',
}

/** Explains a failed call to Stripe, and rethrows any other error. */
export function problemOf(error: unknown): NotDone {
  if (!isRefusal(error, 'STRIPE_FAILED')) throw error
  const { code = '', message = '' } = error.data
  // Stripe has no error code for a currency that the reader lacks.
  const why = problems[code] ?? (/\bcurrency\b/.test(message) ? 'currency' : undefined)
  return why ? notDone(why) : { ...notDone('stripe'), stripe: error.data }
}

export function failureOf(action: Stripe.Terminal.Reader.Action | undefined): NotDone | undefined {
  if (action?.status !== 'failed') return undefined
  const why = problems[action.failure_code ?? '']
  const code = action.api_error?.decline_code ?? action.failure_code ?? undefined
  return why ? notDone(why) : { ...notDone('declined'), code }
}

const amountLine = ({ does, amountMinor, currency }: Task) => {
  const digits = currencyDigits(currency)
  return `${currency} ${does === 'charge' ? '' : '-'}${(amountMinor / 10 ** digits).toFixed(digits)}`
}

/** Prints the receipt, whose labels are the card schemes' abbreviations in every language. */
export function charged(task: Task, intent: Stripe.PaymentIntent, listener: CardListener): CardOutcome {
  const details = (intent.latest_charge as Stripe.Charge | null)?.payment_method_details
  const present = details?.card_present ?? details?.interac_present
  const card = present ?? details?.card
  const receipt = present?.receipt
  const fields = {
    Account: receipt?.account_type,
    AID: receipt?.dedicated_file_name,
    Auth: receipt?.authorization_code,
    ARC: receipt?.authorization_response_code,
    AC: receipt?.application_cryptogram,
    CVM: receipt?.cardholder_verification_method,
    TVR: receipt?.terminal_verification_results,
    TSI: receipt?.transaction_status_information,
  }
  listener.receipt([
    `${receipt?.application_preferred_name ?? card?.brand ?? ''} **** ${card?.last4 ?? ''}`,
    amountLine(task),
    ...Object.entries(fields).flatMap(([label, value]) => (value ? label.padEnd(8) + value : [])),
    intent.id,
  ])
  return {
    is: 'done',
    reference: intent.id,
    ...(card?.last4 && { cardLastFour: card.last4 }),
    stripe: { intentId: intent.id, ...(details?.interac_present && { isInterac: true }) },
  }
}

export function refunded(task: Task, { id }: Stripe.Refund, listener: CardListener): CardOutcome {
  listener.receipt(['Interac', amountLine(task), id])
  return { is: 'done', reference: id }
}
