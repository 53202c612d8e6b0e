import type { Input } from '#shared/contract/service'
import { keyspace } from '../../../data/keyspace'
import type { RefundMethod } from '../../../services/selling/changes'
import { cash } from '../../testing/terminal'
import { venue } from '../venue'
import type { ChaosWindow } from './window'

type ChaosTender = Input<'selling', 'commit'>['payments'][number]

/** The share of payments, and of refunds, that use a gift card. */
const giftShare = 0.15

/** Pays in cash, or with a gift card's balance and the rest in cash. All tills use the same few gift cards. */
export async function tendersFor(
  { terminal, random }: ChaosWindow,
  dueMinor: number,
  share = giftShare,
): Promise<ChaosTender[]> {
  if (random.next() >= share) return cash(dueMinor)
  const code = random.pick(venue.gifts)
  const kv = await terminal.connection.get(keyspace.gift.key(code)).catch(() => undefined)
  const amountMinor = Math.min(dueMinor, kv ? keyspace.gift.read(kv).balanceMinor : 0)
  if (amountMinor === 0) return cash(dueMinor)
  const rest = dueMinor - amountMinor
  return [{ method: 'gift', amountMinor, code }, ...(rest > 0 ? cash(rest) : [])]
}

/** Like `tendersFor`, but with cards instead of cash. Uses either one card, or two cards that each pay half. */
export async function cardsFor(window: ChaosWindow, dueMinor: number): Promise<ChaosTender[]> {
  const card = (amountMinor: number): ChaosTender => ({ method: 'card', amountMinor })
  return (await tendersFor(window, dueMinor)).flatMap(tender => {
    if (tender.method !== 'cash') return [tender]
    const { amountMinor } = tender
    const half = Math.floor(amountMinor / 2)
    return half > 0 && window.random.next() < 0.4
      ? [card(half), card(amountMinor - half)]
      : [card(amountMinor)]
  })
}

/** Picks a refund method. */
export function backTo({ random }: ChaosWindow): RefundMethod {
  if (random.next() >= giftShare) return { method: 'cash' }
  return { method: 'gift', code: random.pick(venue.gifts) }
}
