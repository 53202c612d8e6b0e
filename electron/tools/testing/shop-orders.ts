import type { PlaceSelection } from '#shared/selling/contract'
import type { ShopClient, ShopInput } from '#shared/shop/contract'
import { allUnder } from '../../cluster/etcd/all-under'
import { keyspace } from '../../data/keyspace'
import type { ShopVenue } from './shop-venue'

/** Fills the basket and the form. `more` overrides what the page would send. */
export async function formFor(
  visitor: ShopClient,
  wanted: PlaceSelection[],
  more: Partial<ShopInput<'pay'>> = {},
) {
  const { basket } = await visitor.choose({ wanted })
  const { codes = [], donationMinor = 0 } = more
  const extras = { orderId: basket?.orderId ?? '', codes, donationMinor }
  const { totalMinor, cardMinor } = await visitor.quote(extras)
  const person = { name: 'Nora <b>Keane</b>', email: 'nora@example.test', language: 'en' } as const
  return {
    ...extras,
    ...person,
    wantsNewsletter: false,
    acceptsTerms: true as const,
    totalMinor,
    cardMinor,
    ...more,
  }
}

export const order = async (visitor: ShopClient, ...rest: [PlaceSelection[], Partial<ShopInput<'pay'>>?]) =>
  visitor.pay(await formFor(visitor, ...rest))
export const payAtStripe = async ({ stripe }: ShopVenue, { payUrl = '' }: { payUrl?: string | undefined }) =>
  (await stripe.open(payUrl)).pay()
export const mails = async ({ keys }: ShopVenue) =>
  (await allUnder(keys, keyspace.mail.prefix())).map(kv => keyspace.mail.read(kv).kind)
export const intents = ({ stripe }: ShopVenue) =>
  stripe.intents().map(({ amount, status }) => `${amount} ${status}`)
export const claims = async ({ keys }: ShopVenue) => (await allUnder(keys, keyspace.claim.prefix())).length
