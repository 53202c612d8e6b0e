import { exampleFolder } from '../../../base/paths'
import type { ClusterTask } from '../../../cluster/contract'
import type { clusterRefusals } from '../../../cluster/refusals'
import type { RefusalData } from '../../../contract/refusals'
import type { RefusalTexts, Sentence } from '../../sentence'
import { isOne } from '../format'

const unusableInvitation: Record<RefusalData<'INVITATION_UNUSABLE'>['reason'], Sentence> = {
  mistyped: {
    what: 'This code is incomplete or incorrect.',
    next: 'Check each group of characters against the code on the other till.',
  },
  own: { what: 'This code was created on this till.', next: 'Enter it on the other computer.' },
  silent: {
    what: 'The computer that created this code is not responding.',
    next: 'Check that the application is open there, that both computers are on the same network, and that a firewall is not blocking the connection.',
  },
  over: {
    what: 'This code has already been used or has expired.',
    next: 'Create a new one on the other till, under Cluster → Tills and updates.',
  },
  revoked: {
    what: 'This till’s access was revoked.',
    next: 'Ask an admin to create a new code on the other till, under Cluster → Tills and updates.',
  },
  stranger: {
    what: 'The computer that responded is not the one that created this code. No information was sent to it.',
    next: 'Create a new code on the other till. If this happens again, someone may be intercepting traffic on this network.',
  },
}

const taskWords: Partial<Record<string, string>> = {
  'make-room': 'reclaiming space',
  compact: 'compacting',
  defragment: 'defragmenting',
  disarm: 'clearing alarms',
  'move-leader': 'transferring leadership',
  drill: 'running a drill',
  stop: 'stopping a node',
  start: 'starting a node',
  replace: 'replacing a node',
  resize: 'changing the number of nodes',
  'add-member': 'adding a node',
  'remove-member': 'removing a node',
  restore: 'restoring a backup',
} satisfies Record<ClusterTask['task'] | 'restore', string>

/** The name of another admin's cluster task. A newer till may run tasks that this one does not know. */
const clusterTaskText = (task: string): string => taskWords[task] ?? 'running another task'

export const clusterSentences: RefusalTexts<typeof clusterRefusals> = {
  RESCUE_FAILED: ({ detail }) => ({
    what: 'The operation failed. Nothing was changed.',
    next: detail,
  }),
  NOT_OWN_CLUSTER: ({ runBy }) => ({
    what: 'This till does not run the cluster.',
    next:
      runBy === 'inviting-till'
        ? 'Nothing was changed. Do this on the till that invited this one.'
        : runBy === 'computers'
          ? 'Nothing was changed. The cluster runs on several of the venue’s computers. You can manage them under Cluster → Health.'
          : 'Nothing was changed. Do this on the till or the computers that run the nodes.',
  }),
  NOT_BROUGHT_BACK: () => ({
    what: 'This cannot be recovered at the moment.',
    next: 'Nothing was changed. See its entry under Cluster → Backups for the reason and what to do.',
  }),
  CLUSTER_BUSY: ({ other }) =>
    other
      ? {
          what: `${other.username} is working on the cluster at till ${other.terminalId}: ${clusterTaskText(other.task)}.`,
          next: 'Nothing was changed. Wait until they have finished.',
        }
      : {
          what: 'The cluster is busy with another task.',
          next: 'Wait for it to finish. You can follow its progress under Cluster → Health.',
        },
  NODE_SILENT: ({ node }) => ({
    what: `This could stop sales, because ${node} is unreachable and each of the other nodes would have to pause in turn.`,
    next: `Nothing was changed. Try again when ${node} is reachable.`,
  }),
  NODE_EXISTS: ({ node, peerUrl }) => ({
    what: `${node} is already a member of the cluster at ${peerUrl}.`,
    next: `Nothing was changed. Check the new computer’s address. If it is replacing ${node}, remove that node first.`,
  }),
  BAD_PATH: ({ path, problem, system }) => ({
    what: {
      foreign: `“${path}” is a path for another operating system.`,
      relative: path ? `“${path}” is not a full path.` : 'The path is missing.',
      unusable: 'This path is too long, or contains a character that is not allowed.',
    }[problem],
    next: `Enter a full path on this computer, such as ${exampleFolder[system]}.`,
  }),
  FOLDER_UNWRITABLE: ({ folder, missing }) => ({
    what: missing ? `The folder ${missing} does not exist.` : `This computer cannot write to ${folder}.`,
    next: `Nothing was changed. Connect the drive, or ${missing ? 'check the spelling' : 'choose another folder'}.`,
  }),
  ADDRESS_UNUSABLE: ({ address }) => ({
    what: `This computer cannot accept connections at ${address}. Either it no longer has that address, or another program is using the port.`,
    next: 'Check its network connection, or choose another address.',
  }),
  INVITATION_UNUSABLE: ({ reason }) => unusableInvitation[reason],
  QUORUM_AT_RISK: ({ answering, needed }) =>
    answering === 0 && needed === 1
      ? {
          what: 'This would stop sales, because it is the only node in the cluster.',
          next: 'Nothing was changed. Add two more nodes first.',
        }
      : {
          what: `This would stop sales. Only ${isOne(answering) ? 'one node is' : `${answering} nodes are`} reachable, and a quorum needs ${needed}.`,
          next: 'Nothing was changed. Bring the unreachable nodes back online or add new ones first.',
        },
  OLDER_TILLS: ({ terminalIds }) => ({
    what: `An older version is still running on ${terminalIds.join(', ')}.`,
    next: 'Update or close the application there, then try again.',
  }),
}
