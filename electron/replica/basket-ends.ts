import type { z } from 'zod'
import { basketEnded } from '#shared/contract/actions'
import { keepNewest } from '#shared/domain/keep-newest'
import { keyspace, type StoredBasket } from '../keyspace'
import type { ReplicaState } from './state'

/** What the audit record of a move or a freeing says in its `detail`. `terminalId`: where the basket is, or who freed it. */
export type BasketEndDetail = z.infer<typeof basketEnded> & { byName: string }

/** How many are remembered, for a till that asks late. */
const remembered = 500
/** Only these records are taken apart: there is one of another kind for every sale. */
const aboutBasket = `"subject":"${keyspace.basket.prefix()}`

/** Keeps who ended a basket, by its key, if `text` is the audit record of that. */
export function noteBasketEnd({ basketEnds, staff }: ReplicaState, text: string): void {
  if (!text.includes(aboutBasket)) return
  const record = keyspace.audit.decode(text)
  const detail = record.ok ? basketEnded.safeParse(record.value.detail) : undefined
  if (!record.ok || !detail?.success) return
  const { subject, actor } = record.value
  note(basketEnds, subject, { ...detail.data, byName: detail.data.byName ?? staff.get(actor)?.name ?? actor })
}

/**
 * Keeps who ended the basket that this one was moved from. Its audit record is not in a snapshot, and so would be unknown
 * to a till that was not connected while its basket was taken.
 */
export function noteMovedFrom(
  ends: Map<string, BasketEndDetail>,
  { movedFrom, terminalId }: StoredBasket,
): void {
  if (!movedFrom?.how || movedFrom.byName === undefined) return
  const { how, byName } = movedFrom
  note(ends, keyspace.basket.key(movedFrom.terminalId, movedFrom.basketId), { how, byName, terminalId })
}

/** Takes over what an earlier picture of the same cluster knew: what had ended has. */
export function keepBasketEnds(
  ends: Map<string, BasketEndDetail>,
  earlier: ReadonlyMap<string, BasketEndDetail>,
): void {
  for (const [key, end] of earlier) if (!ends.has(key)) note(ends, key, end)
}

function note(ends: Map<string, BasketEndDetail>, key: string, end: BasketEndDetail): void {
  ends.set(key, end)
  keepNewest(ends, remembered)
}
