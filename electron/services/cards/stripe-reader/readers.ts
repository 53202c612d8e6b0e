import type Stripe from 'stripe'
import type { StripeReader } from '#shared/cards/card-terminal'
import type { Venue } from '#shared/halls/venue'
import { listAll, type StripeCall } from '../../stripe'

/* The account's readers. Every function throws the refusal `STRIPE_FAILED`. */

const described = ({ id, label, serial_number, device_type }: Stripe.Terminal.Reader): StripeReader => ({
  readerId: id,
  label: label || serial_number,
  isSimulated: device_type.startsWith('simulated'),
})

export const listReaders = async (call: StripeCall): Promise<StripeReader[]> =>
  (await listAll(call, api => api.terminal.readers.list({ limit: 100 }))).map(described)

/** Registers a reader at the venue's Terminal location, which is created the first time. */
export async function registerReader(
  call: StripeCall,
  { code, label, venue, mark }: { code: string; label: string; venue: Partial<Venue>; mark: string },
): Promise<StripeReader> {
  async function createLocation() {
    const { country } = await call(api => api.accounts.retrieveCurrent())
    const { name = label, address: line1, city, state, postalCode: postal_code } = venue
    const given = Object.entries({ line1, city, state, postal_code }).filter(([, value]) => value)
    const address = { ...Object.fromEntries(given), country: country ?? '' }
    return call(api =>
      api.terminal.locations.create({ display_name: name, address, metadata: { venue: mark } }),
    )
  }
  const locations = await listAll(call, api => api.terminal.locations.list({ limit: 100 }))
  const { id: location } =
    locations.find(({ metadata }) => metadata.venue === mark) ?? (await createLocation())
  return described(
    await call(api => api.terminal.readers.create({ registration_code: code, label, location })),
  )
}

/** Presents a test card to a simulated reader, in the way that the reader is asking for. */
export async function presentTestCard(call: StripeCall, readerId: string, isGood: boolean): Promise<void> {
  const { action } = (await call(api => api.terminal.readers.retrieve(readerId))) as Stripe.Terminal.Reader
  const number = isGood ? '4242424242424242' : '4000000000000002'
  const expiry = { exp_month: 12, exp_year: new Date().getFullYear() + 1 }
  const card = Reflect.get(action?.process_payment_intent?.process_config ?? {}, 'moto')
    ? { type: 'card' as const, card: { number, cvc: '123', ...expiry } }
    : { card_present: { number } }
  await call(api => api.testHelpers.terminal.readers.presentPaymentMethod(readerId, card))
}
