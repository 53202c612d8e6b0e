import { Refusal } from '#shared/contract/refusals'
import { endOf } from '#shared/house-seats/rules'
import { type BlockTerms, whyOf } from '#shared/selling/block'
import { holdRulesOf } from '../../../data/replica'
import type { Actor } from '../../../terminal/audit-log'
import type { Uses } from '../../../terminal/uses'
import { holderSpelled } from './agency-name'
import type { BlockClaim } from './block-transactions'

/** @throws Refusal `IN_THE_PAST` */
export function requireAhead({ clock }: Uses<'clock'>, instant: string | null | undefined): void {
  if (instant && Date.parse(instant) <= clock.now()) throw new Refusal('IN_THE_PAST', {})
}

/**
 * A block created after the release time for its kind is marked to stay. Otherwise, the release rule would immediately
 * undo the manager's action.
 */
export function newBlock(
  { replica: { state }, clock }: Uses<'replica' | 'clock'>,
  by: Actor,
  { eventId, operationId, ...terms }: BlockTerms & { eventId: string; operationId: string },
): BlockClaim {
  const { atMs = Number.POSITIVE_INFINITY } = endOf(
    holdRulesOf(state),
    terms,
    state.inventories.get(eventId)?.event?.value.start ?? '',
  )
  const stays = terms.stays || (!terms.releaseAt && atMs <= clock.now())
  return {
    state: 'block',
    ...whyOf({ ...terms, stays, holder: holderSpelled(state, terms) }),
    by: by.username,
    operationId,
  }
}
