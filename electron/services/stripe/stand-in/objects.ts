import type Stripe from 'stripe'

/** The fields of Stripe's objects that the stand-in fills. A reference to another object is its ID until it is expanded. */
type Filled<T, Keys extends keyof T> = Pick<
  T,
  Keys | Extract<keyof T, 'id' | 'object' | 'created' | 'livemode'>
>
type Priced = 'amount' | 'currency' | 'status'

export type Intent = Filled<
  Stripe.PaymentIntent,
  | Priced
  | 'allowed_payment_method_types'
  | 'amount_capturable'
  | 'amount_received'
  | 'canceled_at'
  | 'cancellation_reason'
  | 'capture_method'
  | 'description'
  | 'last_payment_error'
  | 'metadata'
  | 'payment_method_types'
> & { latest_charge: string | null }

type Details = Stripe.Charge.PaymentMethodDetails
type Shown = 'brand' | 'last4'
export type CardType = 'card' | 'card_present' | 'interac_present'

export type Charge = Filled<
  Stripe.Charge,
  | Priced
  | 'amount_captured'
  | 'amount_refunded'
  | 'captured'
  | 'disputed'
  | 'failure_code'
  | 'metadata'
  | 'paid'
  | 'refunded'
> & {
  payment_intent: string
  payment_method_details: {
    type: CardType
    card?: Pick<NonNullable<Details['card']>, Shown>
    card_present?: Pick<NonNullable<Details['card_present']>, Shown | 'receipt'>
    interac_present?: Pick<NonNullable<Details['interac_present']>, Shown | 'receipt'>
  }
}

export type Refund = Filled<Stripe.Refund, Priced | 'failure_reason' | 'pending_reason' | 'reason'> & {
  charge: string
  payment_intent: string
  metadata: Stripe.Metadata
}

export type Dispute = Filled<Stripe.Dispute, Priced | 'is_charge_refundable' | 'reason'> & {
  charge: string
  payment_intent: string
  evidence_details: Pick<Stripe.Dispute['evidence_details'], 'due_by'>
}

export type Link = Filled<
  Stripe.PaymentLink,
  'active' | 'after_completion' | 'currency' | 'inactive_message' | 'metadata' | 'restrictions' | 'url'
>

export type Session = Filled<
  Stripe.Checkout.Session,
  | 'cancel_url'
  | 'client_reference_id'
  | 'customer_email'
  | 'expires_at'
  | 'locale'
  | 'mode'
  | 'payment_status'
  | 'status'
  | 'success_url'
  | 'url'
> & {
  amount_total: number
  currency: string
  metadata: Stripe.Metadata
  payment_intent: string | null
  payment_link: string | null
}

/** What a link or session sells. Stripe does not return this with the object. */
export interface Offer {
  lines: { name: string; description?: string | undefined; quantity: number; amount: number }[]
  amount: number
  currency: string
  notes: string[]
  intent: Pick<Stripe.PaymentIntentCreateParams, 'capture_method' | 'description' | 'metadata'>
}

export type Location = Filled<Stripe.Terminal.Location, 'display_name' | 'metadata'> & {
  address: Partial<Stripe.Address>
}

type Action = NonNullable<Stripe.Terminal.Reader['action']>
export type Reader = Filled<
  Stripe.Terminal.Reader,
  'device_type' | 'label' | 'metadata' | 'serial_number' | 'status'
> & {
  location: string
  action:
    | (Pick<Action, 'api_error' | 'failure_code' | 'failure_message' | 'status' | 'type'> & {
        process_payment_intent?: { payment_intent: string; process_config: { moto?: boolean } }
        refund_payment?: {
          payment_intent: string
          charge: string
          amount: number
          metadata: Stripe.Metadata
          refund?: string
        }
      })
    | null
}

/** A reader that is `timing-out` starts what it is asked to do, but Stripe never hears that it has. */
export type ReaderState = 'online' | 'offline' | 'authorising' | 'timing-out'

export type Event = Filled<Stripe.Event, 'api_version' | 'type'> & { data: { object: object } }
