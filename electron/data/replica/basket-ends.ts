import { keepNewest } from '#shared/base/keep-newest'
import { basketEnded } from '#shared/contract/actions'
import { keyspace, type StoredBasket } from '../keyspace'
import type { BasketEndDetail, ReplicaState } from './state'

/** How many ended baskets are remembered, in case a till asks about one later. */
const remembered = 500
/** Only records about baskets are parsed, to skip the record that every sale writes. */
const aboutBasket = `"subject":"${keyspace.basket.prefix()}`

/** If `text` is the audit record for the end of a basket, stores who ended it in `basketEnds`. */
export function noteBasketEnd({ basketEnds, staff }: ReplicaState, text: string): void {
  if (!text.includes(aboutBasket)) return
  const record = keyspace.audit.decode(text)
  const detail = record.ok ? basketEnded.safeParse(record.value.detail) : undefined
  if (!record.ok || !detail?.success) return
  const { subject, actor } = record.value
  note(basketEnds, subject, { ...detail.data, byName: detail.data.byName ?? staff.get(actor)?.name ?? actor })
}

/**
 * Stores who ended the basket that this one was moved from. Snapshots omit audit records, so a till that was disconnected
 * when its basket was taken has no other way to find out.
 */
export function noteMovedFrom(
  ends: Map<string, BasketEndDetail>,
  { movedFrom, terminalId }: StoredBasket,
): void {
  if (!movedFrom?.how || movedFrom.byName === undefined) return
  const { how, byName } = movedFrom
  note(ends, keyspace.basket.key(movedFrom.terminalId, movedFrom.basketId), { how, byName, terminalId })
}

/** Copies the records of ended baskets from an earlier snapshot of the same cluster, since those baskets stay ended. */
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
