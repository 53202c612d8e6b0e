import type { TicketKeysOf } from '#shared/paper/contract'
import type { ReplicaState } from '../../../data/replica'
import { type Clock, instantOf } from '../../../platform/clock'
import type { Actor } from '../../../terminal/audit-log'
import { type EditOptions, found } from '../../../terminal/edit-record'
import { editTill } from '../../../terminal/till-record'
import { verifyTicket } from './signature'

/** Whether one of the venue's terminals signed exactly this text, even with a key that has since been revoked. */
export function isSignedIn({ terminals }: ReplicaState, text: string): boolean {
  const { outcome } = verifyTicket(text, terminalId => terminals.get(terminalId)?.ticketKeys ?? [])
  return outcome === 'genuine' || outcome === 'ask' || outcome === 'revoked'
}

/** The ticket keys of every terminal known to this one, newest key first. */
export function ticketKeysOf(state: ReplicaState, ownId: string): TicketKeysOf[] {
  return [...state.terminals.values()]
    .map(({ terminalId, name, ticketKeys = [] }) => ({
      terminalId,
      name,
      isOwn: terminalId === ownId,
      keys: [...ticketKeys].reverse(),
    }))
    .sort((a, b) => a.terminalId.localeCompare(b.terminalId))
}

/**
 * Revokes any terminal's key and records the reason in the audit trail. Tickets signed with the key from now on are
 * invalid. If it is the terminal's newest key, the terminal stops signing (terminal-key.ts). Revoking a key again has no
 * effect.
 * @throws Refusal `NOT_FOUND`, `EDITED_MEANWHILE`
 */
export async function revokeTicketKey(
  options: EditOptions & { clock: Clock },
  by: Actor,
  step: { operationId: string; terminalId: string; publicKey: string; reason: string },
): Promise<void> {
  const { publicKey, reason } = step
  await editTill(options, by, step, till => {
    const key = found(
      till.ticketKeys?.find(each => each.publicKey === publicKey),
      'ticket key',
      publicKey,
    )
    if (key.revokedAt) return { value: till }
    const revoked = { ...key, revokedAt: instantOf(options.clock), revokedBy: by.username, reason }
    const ticketKeys = till.ticketKeys?.map(each => (each === key ? revoked : each))
    return { value: { ...till, ticketKeys }, action: 'ticket-key-revoked', detail: { publicKey, reason } }
  })
}
