import { isDeepStrictEqual } from 'node:util'
import { coded } from '#shared/languages/coded'
import type { StripeMode } from '#shared/stripe/stripe'
import { formatVersions, keyspace } from '../../data/keyspace'
import { type ReplicaState, restoreEpochIn, settingOf, venueFormatVersion, venueOf } from '../../data/replica'
import { editRecord } from '../../terminal/edit-record'
import type { Uses } from '../../terminal/uses'

/* What all tills know about the venue's Stripe account. */

const kind = keyspace.config.stripeStatus
type Status = ReturnType<typeof kind.read>

export const isPractice = (state: ReplicaState): boolean =>
  settingOf(state, 'demo') !== undefined || settingOf(state, 'training') !== undefined

/** The connected account. A live account is never used for practice, nor a sandbox for real sales. */
export function accountOf(state: ReplicaState) {
  const account = settingOf(state, 'stripe')
  return account && (account.mode === 'test') === isPractice(state) ? account : undefined
}

export const stripeModeOf = (state: ReplicaState): StripeMode | undefined =>
  accountOf(state)?.mode ??
  (isPractice(state) && venueFormatVersion(state) >= formatVersions.entries ? 'simulation' : undefined)

/** The running tills that have the key. */
export const keyHolders = (state: ReplicaState): string[] =>
  (settingOf(state, 'stripeStatus')?.keyAt ?? []).filter(terminalId => state.presences.has(terminalId))

/** Identifies the venue in a payment's metadata, because several venues may share an account. */
export const venueMarkOf = (state: ReplicaState): string =>
  restoreEpochIn(state)?.houseId ?? venueOf(state)?.venueId ?? ''

export async function changeStatus(
  options: Uses<'connection' | 'auditLog' | 'terminalId'>,
  change: (now: Status) => Partial<Status>,
): Promise<void> {
  const edit = { kind, key: kind.key(), by: { username: options.terminalId }, what: coded.thing.stripe() }
  await editRecord(options, edit, (now: Status = { keyAt: [] }) => {
    const value = { ...now, ...change(now) }
    const isSame = isDeepStrictEqual(JSON.parse(JSON.stringify(value)), now)
    return isSame ? { value } : { value, unrecorded: true }
  })
}
