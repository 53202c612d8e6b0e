import { z } from 'zod'
import { storedAudienceRules } from '../audience/audience'
import { fromTo, named, nothing, number, text } from '../base/action-fields'
import { region } from '../base/region'
import { voucherSettings } from '../codes/contract'
import { article } from '../codes/goods-contract'
import { ownMethod } from '../orders/own-methods'
import { storedPrinter } from '../paper/printer'
import { systemPrinterSettings } from '../paper/system-printer'
import { accessCode } from '../shop/settings'
import { productionCharges, sellingSettings, venueSettings } from './contract'

const folder = z.object({ folder: text.nullable() })

/** With `isInBooks`, an import changed an opening balance. It counts as a liability, but is not posted. */
const giftAmount = z.object({ amountMinor: number, currency: text, isInBooks: z.boolean().optional() })

export const venueActions = {
  'languages-set': z.object({ books: text, tickets: text }),
  'region-set': z.object({ from: region.nullable(), to: region }),
  'targets-set': z.object({ months: z.record(text, number.nullable()) }),
  'house-set': z.object({ from: venueSettings.nullable(), to: venueSettings }),
  /** One of the venue's lists: event types, locations, ticket types or price types. */
  'list-set': z.object({ list: text, names: z.array(text) }),
  imported: nothing,
  'import-taken-back': nothing,
  'house-raised': fromTo(number),
  /** `from` is the last time that was trusted before. */
  'date-confirmed': z.object({ from: text.nullable(), to: text }),
  'accounts-set': z.object({
    names: z.record(text, text),
    titles: z.record(text, text).optional(),
    noTaxName: text.optional(),
  }),
  'selling-set': fromTo(sellingSettings),
  'charges-set': productionCharges.extend({ productionId: text }),
  'payment-method-set': ownMethod,
  'month-closed': z.object({ month: text, lines: number, hash: text }),
  'gift-issued': giftAmount,
  /** `amountMinor` is the amount deducted from the card. */
  'gift-cancelled': giftAmount,
  'gift-blocked': z.object({}),
  /** `amountMinor` is the balance that moved to the code `to`. */
  'gift-replaced': z.object({ to: text, amountMinor: number, currency: text }),
  'article-set': z.object(article.shape),
  'article-removed': named,
  'voucher-set': z.object(voucherSettings.shape),
  'drawer-opened': z.object({ reason: text }),
  'printer-set': z.object({
    printer: storedPrinter.nullable(),
    systemPrinter: systemPrinterSettings.optional(),
  }),
  /** Written only by releases up to 0.11.0. */
  'signing-device-set': z.object({ device: text.nullable() }),
  'branding-set': z.object({ fields: z.array(text) }),
  'logo-set': z.object({ hash: text.nullable() }),
  'picture-set': z.object({ productionId: text, hash: text.nullable() }),
  'mail-server-set': z.object({ host: text.nullable() }),
  'shop-set': z.object({ terminalId: text.nullable(), address: text.nullable() }),
  /** The code itself is a secret. */
  'access-code-added': accessCode.omit({ code: true }),
  'access-code-removed': accessCode.omit({ code: true }),
  'stripe-account-set': z.object({ accountId: text.nullable() }),
  /** The key itself is stored only on the till. */
  'stripe-key-saved': z.object({}),
  /** `warnings` names the checks in which Stripe differed from the simulation. */
  'payment-test-passed': z.object({ warnings: z.array(text) }),
  'payment-link-made': z.object({ number: text, amountMinor: number, currency: text }),
  'refunds-started': z.object({ orders: number }),
  'payment-alert-dismissed': z.object({ number: text, kind: text }),
  'public-address-set': z.object({ url: text.nullable() }),
  /** An order's documents were queued as an email. The address is stored only in the message. */
  'mail-queued': z.object({ number: text }),
  'circular-written': z.object({ eventId: text }),
  'card-device-set': z.object({ kind: text }),
  'summary-folder-set': folder,
  'backup-folder-set': folder,
  'window-set': storedAudienceRules,
  'cancelling-set': z.object({ isAllowed: z.boolean() }),
  /** Tickets were sent to a printer for an order that no cashier sold. `order` is the order number. */
  'tickets-handed-out': z.object({ order: text }),
  'ticket-key-drawn': z.object({ publicKey: text }),
  'ticket-key-revoked': z.object({ publicKey: text, reason: text }),
  'till-renamed': named,
  'till-invited': z.object({ address: text }),
  'till-joined': folder.extend({ address: text }),
  'till-renewal-asked': folder,
  'till-revoked': folder,
  'till-given-up': nothing,
  'papers-entered-again': nothing,
}
