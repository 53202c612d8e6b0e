import type { SellingTill } from '#shared/tills/invitations-contract'
import type { InvitedTill } from '../../../cluster/etcd/gateway/invited-record'
import type { StoredTerminal } from '../../../data/keyspace'
import type { ReplicaState } from '../../../data/replica'

interface KnownHere {
  invited: readonly InvitedTill[]
  /** The tills in the node agent's roster. Absent if this computer cannot invite tills. */
  inRoster?: readonly (string | undefined)[] | undefined
  terminalId: string
  isOwn(address: string): boolean
}

/** Every till in the cluster, plus invited tills that have not started yet. An unattended terminal is part of its host. */
export function sellingTills(
  { terminals, presences }: Pick<ReplicaState, 'terminals' | 'presences'>,
  about: KnownHere,
): SellingTill[] {
  const invitation = ({ id, since, address, until, isToRenew = false, fingerprints }: InvitedTill) => ({
    invited: {
      id,
      since,
      address,
      reachable: about.isOwn(address),
      until,
      isRenewing: isToRenew || fingerprints.length > 1,
    },
  })
  // A replacement often inherits the old computer's name, but its till gets a higher number than the old one.
  const isBeside = ({ terminalId, folder }: StoredTerminal) =>
    computerOf(folder) === computerOf(terminals.get(about.terminalId)?.folder ?? '') &&
    terminalId.localeCompare(about.terminalId, 'en', { numeric: true }) >= 0
  const shown = new Set<InvitedTill>()
  const enrolled = [...terminals.values()]
    .filter(({ hostedBy }) => !hostedBy)
    .map(terminal => {
      const { terminalId, name, folder } = terminal
      const isOwn = terminalId === about.terminalId
      const invited = isOwn ? undefined : about.invited.find(({ id }) => id === terminal.folderId)
      if (invited) shown.add(invited)
      const isStranger = !invited && !isBeside(terminal) && about.inRoster?.includes(terminalId) === false
      return {
        terminalId,
        computer: computerOf(folder),
        running: presences.has(terminalId),
        version: presences.get(terminalId)?.version,
        isOwn,
        ...(name !== terminalId && { name }),
        ...(invited && invitation(invited)),
        ...(isStranger && { needsCode: true }),
      }
    })
  const waiting = about.invited
    .filter(till => !shown.has(till))
    .map(till => ({ computer: computerOf(till.folder), running: false, isOwn: false, ...invitation(till) }))
  return [...enrolled.sort((a, b) => a.terminalId.localeCompare(b.terminalId)), ...waiting]
}

const computerOf = (folder: string): string => folder.split(':')[0] ?? folder
