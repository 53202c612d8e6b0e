import { coded } from '#shared/languages/coded'
import { keyspace } from '../../../data/keyspace'
import type { Facts } from '../reading/facts'
import type { AuditRule } from '../rule'

/** The states in which an order counts as a use of its voucher. Released orders and orders without tickets do not count. */
const using = new Set(['paying', 'reserved', 'sold'])

/** The amount that orders have redeemed from one code, and the keys of those orders. */
type CodeRedemptions = { keys: string[]; minor: number }

function take(taken: Map<string, CodeRedemptions>, code: string, key: string, minor: number): void {
  const entry = taken.get(code) ?? { keys: [], minor: 0 }
  taken.set(code, entry)
  entry.keys.push(key)
  entry.minor += minor
}

const voucherUses: AuditRule<Facts> = {
  name: 'voucher-uses',
  *findings({ orders, vouchers }) {
    const taken = new Map<string, CodeRedemptions>()
    for (const { key, status, keeps, vouchers: codes } of orders.values())
      if (using.has(status) && keeps.length > 0) for (const code of codes) take(taken, code, key, 0)
    for (const [code, { keys }] of taken)
      if (!vouchers.has(code))
        yield { keys: [keyspace.voucher.key(code), ...keys], detail: coded.finding.notThere() }
    for (const [code, { uses, maxUses = uses }] of vouchers) {
      const keys = taken.get(code)?.keys ?? []
      if (uses !== keys.length || uses > maxUses)
        yield {
          keys: [keyspace.voucher.key(code), ...keys],
          detail: coded.finding.usesWrong(uses, maxUses, keys.length),
        }
    }
  },
}

/** The code of the card that holds this card's money. The count guards against a corrupt, circular chain. */
function latestCode(gifts: Facts['gifts'], code: string): string {
  let latest = code
  for (let left = gifts.size; left > 0 && gifts.get(latest)?.replacedBy; left--)
    latest = gifts.get(latest)?.replacedBy ?? latest
  return latest
}

const giftBalance: AuditRule<Facts> = {
  name: 'gift-balance',
  *findings({ orders, gifts }) {
    const taken = new Map<string, CodeRedemptions>()
    for (const { key, giftPayments } of orders.values())
      for (const { code, amountMinor } of giftPayments) take(taken, latestCode(gifts, code), key, amountMinor)
    for (const [code, { keys }] of taken)
      if (!gifts.has(code))
        yield { keys: [keyspace.gift.key(code), ...keys], detail: coded.finding.notThere() }
    for (const [code, { balanceMinor, issuedMinor }] of gifts) {
      const { keys = [], minor = 0 } = taken.get(code) ?? {}
      if (balanceMinor !== issuedMinor - minor)
        yield {
          keys: [keyspace.gift.key(code), ...keys],
          detail: coded.finding.balanceWrong(balanceMinor, issuedMinor, minor),
        }
    }
  },
}

const giftSold: AuditRule<Facts> = {
  name: 'gift-sold',
  *findings({ gifts, giftsSold }) {
    const paidFor = new Set<string>()
    for (const { key, priceMinor, ...sold } of giftsSold) {
      const code = latestCode(gifts, sold.code)
      const { soldIn, issuedMinor = 0 } = gifts.get(code) ?? {}
      if (soldIn !== key || issuedMinor !== priceMinor || paidFor.has(code))
        yield {
          keys: [keyspace.gift.key(code), key],
          detail: coded.finding.giftIssuedWrong(priceMinor, issuedMinor, soldIn ?? coded.finding.noOrder()),
        }
      paidFor.add(code)
    }
    for (const [code, { soldIn, issuedMinor }] of gifts)
      if (soldIn && issuedMinor !== 0 && !paidFor.has(code))
        yield {
          keys: [keyspace.gift.key(code), soldIn],
          detail: coded.finding.giftUnpaid(issuedMinor),
        }
  },
}

export const codeRules = [voucherUses, giftBalance, giftSold]
