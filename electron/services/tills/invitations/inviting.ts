import type { InvitationsState } from '#shared/tills/invitations-contract'
import type { InvitedRecord } from '../../../cluster/etcd/gateway/invited-record'
import type { Clock } from '../../../platform/clock'
import type { Invited } from './invited'
import type { InvitationNote } from './note'
import { type OpenInvitation, openInvitation } from './open-invitation'
import { withAllPorts } from './ports'
import { withTill } from './tills'
import type { Vouching } from './vouching'

/** Invites one till at a time. Call its methods inside `inTurn`. */
export function createInviting(options: {
  invited: Invited
  namespace: string
  inTurn(work: () => Promise<void>): Promise<void>
  /** Called when the set of addresses that have an invitation changes. */
  onChange(): Promise<void>
  /** The nodes' current ports at an address. */
  portsAt(address: string): readonly number[]
  note: InvitationNote
  vouch: Vouching
  clock: Clock
}) {
  const { invited, namespace, inTurn, onChange, portsAt, note, vouch, clock } = options
  let open: OpenInvitation | undefined
  let ended: InvitationsState['ended']

  const firstRecord = async (): Promise<InvitedRecord> => {
    const record = { authority: await vouch.newAuthority(), ports: await withAllPorts(), tills: [] }
    await invited.write(record)
    return record
  }

  /** @param how undefined if the invitation is ended on purpose */
  const end = async (how?: InvitationsState['ended']) => {
    if (!open) return
    const { close } = open
    open = undefined
    ended = how
    await close()
    await onChange()
  }

  return {
    state: (): Pick<InvitationsState, 'invitation' | 'ended'> => ({
      ...(open && { invitation: { code: open.code, address: open.address, until: open.until } }),
      ...(ended && { ended }),
    }),

    /** Opens an invitation, replacing any open one. @returns its code @throws Refusal `ADDRESS_UNUSABLE` */
    async invite(by: string, address: string): Promise<string> {
      await end()
      const record = invited.record() ?? (await firstRecord())
      const invitation: OpenInvitation = await openInvitation({
        address,
        record,
        namespace,
        nodePorts: () => portsAt(address),
        letIn: till =>
          inTurn(async () => {
            if (open !== invitation) throw new Error('it was withdrawn meanwhile')
            await invited.write(withTill(invited.record() ?? record, till))
            note(by, { action: 'till-joined', detail: { folder: till.folder, address } })
          }),
        // Another invitation may be open by the time this runs.
        onEnd: how =>
          void inTurn(async () => {
            if (open === invitation) await end(how)
          }),
        vouch,
        clock,
      })
      open = invitation
      note(by, { action: 'till-invited', detail: { address } })
      await onChange()
      return invitation.code
    },

    end,
  }
}
