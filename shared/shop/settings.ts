import { z } from 'zod'
import { id } from '../base/ids'
import { priceMinor } from '../base/money'
import { instant } from '../events/event'

/** The venue's online shop. It exists from format version 6. */
export const shopSettings = z.object({
  /** The till that serves the shop. Without one, the shop is off. */
  terminalId: id.optional(),
  /** While sales are paused, customers can still browse, finish a payment and open their tickets. */
  isPaused: z.boolean().optional(),
  /** 0 picks an available port at each start. */
  port: z.number().int().min(0).max(65_535),
  /** The public HTTPS address, without a path. Without one, the shop can be opened only on its own computer. */
  address: z.string().max(200).optional(),
  /** Whether the proxy is Cloudflare's, whose `CF-Connecting-IP` header can then be trusted. */
  isBehindCloudflare: z.boolean(),
  /** The share of a performance's seats that may be in unpaid online baskets. Further visitors wait their turn. */
  sharePercent: z.number().int().min(1).max(100),
  /** Online sales close this long before the start, unless the performance has its own closing time. */
  closesBeforeMinutes: z.number().int().min(0).max(10_080),
  /** The price types without *Sell online*. An access code can unlock them. */
  notOnline: z.array(id).max(200),
  /** The price type for a companion seat that is bought with its wheelchair space. It is sold for no other seat. */
  companionPrice: id.optional(),
  /** The donations on offer. Customers cannot choose their own amount, because that invites card testing. */
  donationsMinor: z.array(priceMinor.min(1)).max(4),
})
export type ShopSettings = z.infer<typeof shopSettings>

export const usualShopSettings: ShopSettings = {
  port: 8470,
  isBehindCloudflare: false,
  sharePercent: 50,
  closesBeforeMinutes: 0,
  notOnline: [],
  donationsMinor: [],
}

/** A code that opens online sales early, unlocks price types, or both. */
export const accessCode = z.object({
  code: z.string().trim().min(6).max(40),
  /** Its holders can book from this time, even if online sales have not opened yet. */
  opensAt: instant.optional(),
  priceTypes: z.array(id).max(60),
  /** Empty for all productions. */
  productionIds: z.array(id).max(200),
})
export type AccessCode = z.infer<typeof accessCode>
export const accessCodesAtMost = 200

/** Codes match regardless of case, spaces and hyphens. */
export const plainCode = (typed: string): string =>
  typed
    .normalize('NFKC')
    .toUpperCase()
    .replace(/[\s\p{Pd}]/gu, '')

/** Why a new code cannot be added to these. A short code could be guessed. */
export function codeProblem({ code, opensAt, priceTypes }: AccessCode, others: readonly AccessCode[]) {
  if (plainCode(code).length < 6 || code.length > 40) return 'length'
  if (others.some(other => plainCode(other.code) === plainCode(code))) return 'taken'
  if (others.length >= accessCodesAtMost) return 'too-many'
  return opensAt || priceTypes.length > 0 ? undefined : 'no-effect'
}
