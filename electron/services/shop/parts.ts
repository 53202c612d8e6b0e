import { languageFor } from '#shared/base/venue-languages'
import { exportWordsIn } from '#shared/languages/all'
import { shopSeller } from '#shared/shop/seller'
import { type ShopSettings, usualShopSettings } from '#shared/shop/settings'
import { type ReplicaState, settingOf } from '../../data/replica'
import type { TerminalParts, Uses } from '../../terminal/uses'
import type { Customers } from '../customers'
import type { PrintService } from '../paper'
import type { Checkouts } from '../payments'
import type { Approved, Unattended } from '../selling'
import type { StripeAccount } from '../stripe'

/** The parts of the till that the shop uses. All its sales go through the unattended terminal. */
export interface ShopParts extends TerminalParts {
  unattended(): Promise<Unattended>
  customers: Customers
  paper: PrintService
  stripe: StripeAccount
  checkouts: Checkouts
  /** Aborts when the till stops. */
  signal: AbortSignal
}

/** Who makes a call, as far as the listener can tell. */
export interface Caller {
  /** The visitor's network address. An IPv6 address is shortened to its network. */
  address: string
  /** The origin at which the visitor reached the shop, which the listener has checked. */
  origin: string
  /** The value of `visitHeader`. */
  visitKey: string | undefined
  /** Aborts when the visitor stops waiting for the response. */
  signal?: AbortSignal | undefined
}

export const shopSettingsOf = (state: ReplicaState): ShopSettings =>
  settingOf(state, 'shop') ?? usualShopSettings

export const isSelling = ({ replica, stripe }: ShopParts): boolean =>
  stripe.hasKey() && !shopSettingsOf(replica.state).isPaused

/** The shop has no supervisor, so the selling service refuses anything that needs approval. */
export function sellerOf({ replica }: Uses<'replica'>): Approved {
  const language = languageFor('books', settingOf(replica.state, 'venue')?.languages)
  return {
    username: shopSeller,
    name: exportWordsIn(language).exportText.stored.onlineShop,
    approvedBy: undefined,
  }
}
