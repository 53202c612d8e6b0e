import { randomBytes } from 'node:crypto'
import { codeOf, invitationOpenMs } from '#shared/tills/invitation-code'
import type { InvitationsState } from '#shared/tills/invitations-contract'
import { drawPorts } from '../../etcd/local'
import { isAtLeast } from '../../etcd/local/obtain/versions'
import type { AgentHandshake } from '../network/door'
import { commonEtcd } from '../node/program'
import type { NodeAgentDependencies } from '../parts'
import { entryOf, type RosterEntry, withKeepsData } from '../rules/roster'
import type { JoinWelcome } from './welcome'

const wrongSecretsAtMost = 5

export interface Invite {
  address: string
  keepsData: boolean
  /** A code shown on screen replaces the previous code. Codes created by scripts do not, so several can be valid at once. */
  isShown: boolean
}

/** Each code admits one computer to the roster. */
export function keepInvitations({ identity, memory, sight, log }: NodeAgentDependencies) {
  const open = new Map<string, Invite & { code: string; until: string }>()
  let ended: InvitationsState['ended']
  let wrongSecrets = 0

  function end(isOver: (invitation: Invite & { until: string }) => boolean, how: typeof ended): void {
    for (const [secret, invitation] of open)
      if (isOver(invitation) && open.delete(secret) && invitation.isShown) ended = how
  }
  const endExpired = () => end(({ until }) => Date.parse(until) <= Date.now(), 'over')
  const withdraw = () => end(({ isShown }) => isShown, undefined)

  async function newEntry(host: string): Promise<RosterEntry> {
    const others = Object.values(memory.now.roll.computers)
    const [door = 0, client = 0, peer = 0] = await drawPorts(
      3,
      others.flatMap(({ ports }) => Object.values(ports)),
    )
    return { edition: 0, host, ports: { door, client, peer }, rank: others.length }
  }

  return {
    withdraw,
    state(): Pick<InvitationsState, 'invitation' | 'ended'> {
      endExpired()
      const shown = [...open.values()].find(({ isShown }) => isShown)
      return shown
        ? { invitation: { code: shown.code, address: shown.address, until: shown.until } }
        : { ended }
    },

    /** @returns the code */
    invite(wanted: Invite): string {
      const { roll: roster } = memory.now
      const isOnNetwork = !wanted.address.startsWith('127.')
      if (isOnNetwork) memory.set({ roll: { ...roster, isOnNetwork } })
      if (wanted.isShown) withdraw()
      const address = isOnNetwork ? wanted.address : '127.0.0.1'
      const secret = randomBytes(4).toString('hex')
      const port = entryOf(roster, identity.id).ports.door
      const code = codeOf({ address, port, secret, fingerprint: identity.id.slice(0, 20) })
      open.set(secret, {
        ...wanted,
        address,
        code,
        until: new Date(Date.now() + invitationOpenMs).toISOString(),
      })
      wrongSecrets = 0
      return code
    },

    async admit(
      id: string,
      { secret, host, etcd, isRunning }: Extract<AgentHandshake, { is: 'join' }>,
    ): Promise<JoinWelcome> {
      endExpired()
      const { roll: roster } = memory.now
      const invitation = open.get(secret)
      if (roster.struck.includes(id)) return { is: 'struck' }
      // A power cut may have prevented the computer from saving the first response.
      if (!invitation && id in roster.computers) return { is: 'joined', roll: roster }
      if (!invitation) {
        if (++wrongSecrets >= wrongSecretsAtMost) end(() => true, 'guessed')
        return { is: 'over' }
      }
      if (!isRunning && sight().words.has(id)) return { is: 'clone' }
      const needed = commonEtcd(roster)
      if (invitation.keepsData && etcd && needed && !isAtLeast(etcd, needed))
        return { is: 'older-etcd', needed }
      end(other => other === invitation, 'joined')
      const entry = await newEntry(host)
      await memory.commit(({ roll: roster }) => {
        const joined = { ...roster, computers: { [id]: entry, ...roster.computers } }
        return { roll: invitation.keepsData ? withKeepsData(joined, id, true) : joined }
      })
      log.info({ 'event.action': 'computer-joined' }, `${host} has joined the venue`)
      return { is: 'joined', roll: memory.now.roll }
    },
  }
}
