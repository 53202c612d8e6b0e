import type { ClusterTask, TaskStep } from '../../../cluster/contract'
import { bytes, counted, duration } from '../format'

/** A task's name, description, button label and success message. */
export interface TaskWords {
  name: string
  says: string
  /** Replaces `says` if the cluster has only one node. */
  saysAlone?: string
  begin: string
  done: string
}

export const maintenanceText = {
  title: 'Maintenance',
  intro:
    'Completed and failed tasks are recorded in the audit trail as soon as the cluster can accept writes.',
  closed: 'This till cannot run maintenance tasks',
  closedWhy:
    'When etcd authentication is enabled, only root can run maintenance tasks. Ask your cluster administrator to run them with etcdctl.',
  atInviter:
    'The nodes run on the till that invited this one. Use that till to resize the cluster or to replace, stop or start a node.',
  groups: { practice: 'Drills and storage', nodes: 'Manage nodes', advanced: 'Advanced' },
  selling: (baskets: number) => `${counted(baskets, 'sale is', 'sales are')} in progress`,
  sellingWaits: 'Tills may pause for a few seconds. If possible, wait for a quiet time.',
  noneFits: 'No node is available for this task right now.',
  node: 'Node',
  size: 'Nodes',
  cancel: 'Not now',
  callOff: 'Cancel',
  failed: (name: string) => `${name}: failed`,
  room: (freed: number, used: number, quota: number | undefined, isRaised = false) =>
    `${[isRaised && 'The quota was raised.', freed > 0 && `${bytes(freed)} was freed.`].filter(Boolean).join(' ') || 'There was no space to free.'} The venue’s data now uses ${bytes(used)}${quota ? ` of ${bytes(quota)}` : ''}.`,
  pause: (ms: number, wentOn: boolean) =>
    `The longest pause in writes was ${duration(ms)}. ${
      wentOn
        ? 'Sales continued, and the node is back online.'
        : 'Sales stopped, either because another node also failed or because the computer is too slow. The node is back online.'
    }`,
  peerUrl: 'Peer URL',
  peerUrlHint: 'For example, http://10.0.0.4:2380',
  sizes: { '1': '1 (no fault tolerance)', '3': '3 (tolerates 1 failure)', '5': '5 (tolerates 2 failures)' },
  steps: {
    'backing-up': () => 'Waiting for the backup to finish…',
    compacting: () => 'Compacting old revisions…',
    defragmenting: node => `Defragmenting ${node}…`,
    enlarging: node => `Restarting ${node} with a larger quota…`,
    disarming: () => 'Clearing alarms…',
    leading: node => `Transferring leadership to ${node}…`,
    down: node => `${node} is down. Sales are continuing on the other nodes…`,
    starting: node => `Restarting ${node}…`,
    joining: node => `${node} is joining…`,
    'catching-up': node => `${node} is copying data from the other nodes…`,
    leaving: node => `${node} is leaving…`,
    awaited: (node, version) =>
      `Now start ${version ? `etcd ${version}` : 'etcd'} on ${node} with this command. It will become a voting node once it has caught up.`,
  } satisfies Record<TaskStep['is'], (node: string, version?: string) => string>,

  tasks: {
    drill: {
      name: 'Run a failure drill',
      says: 'Stops a node for ten seconds and measures the pause at the tills. Sales may be delayed by a second or two.',
      begin: 'Start drill',
      done: 'The drill is complete',
    },
    resize: {
      name: 'Change the number of nodes',
      says: 'You can keep selling during the change. Running several nodes on one computer protects against a process crash, but not against the computer failing.',
      begin: 'Change',
      done: 'The cluster has been resized',
    },
    replace: {
      name: 'Replace a node',
      says: 'Replaces a corrupt node with a new one, which copies all data from the other nodes. You can keep selling.',
      begin: 'Replace node',
      done: 'The node has been replaced',
    },
    'add-member': {
      name: 'Add a node',
      says: 'Adds a node on another computer and gives you the command to start it there. You can keep selling.',
      begin: 'Add node',
      done: 'The new node has joined the cluster',
    },
    'remove-member': {
      name: 'Remove a node',
      says: 'Removes a node permanently. It cannot rejoin with its old data. Always remove a failed node before adding a new one.',
      begin: 'Remove node',
      done: 'The node has been removed',
    },
    'make-room': {
      name: 'Reclaim space',
      says: 'Frees space without deleting any sales. You can keep selling.',
      saysAlone: 'Frees space without deleting any sales. Sales pause until it has finished.',
      begin: 'Reclaim space now',
      done: 'Finished reclaiming space',
    },
    compact: {
      name: 'Compact',
      says: 'Discards old revisions without deleting any sales. The cluster does this automatically every hour.',
      begin: 'Compact',
      done: 'Compaction is complete',
    },
    defragment: {
      name: 'Defragment',
      says: 'Frees disk space on each node in turn, finishing with the leader. It is best to run this at a quiet time.',
      saysAlone: 'Frees disk space on the node. Sales pause until it has finished.',
      begin: 'Defragment',
      done: 'All nodes have been defragmented',
    },
    disarm: {
      name: 'Clear alarms',
      says: 'Lets a cluster that ran out of space accept writes again once space has been freed.',
      begin: 'Clear now',
      done: 'The alarms have been cleared',
    },
    'move-leader': {
      name: 'Transfer leadership',
      says: 'Makes another node the leader. Sales pause for less than a second.',
      begin: 'Make leader',
      done: 'Leadership has been transferred',
    },
    stop: {
      name: 'Stop a node',
      says: 'The node stays down until you start it here or restart the application. Until then, another failure could stop sales.',
      begin: 'Stop node',
      done: 'The node has been stopped',
    },
    start: {
      name: 'Start a node',
      says: 'The node catches up on the changes it missed and counts towards the quorum again.',
      saysAlone: 'Starts the node if it has stopped, so that sales can resume.',
      begin: 'Start node',
      done: 'The node is running',
    },
  } satisfies Record<ClusterTask['task'], TaskWords>,
}
