import type { ClusterTask, TaskStep } from '../../../cluster/contract'
import { bytes, counted, duration } from '../format'

/** What each task is called, what it does to selling, and how it ended. */
export interface TaskWords {
  name: string
  says: string
  begin: string
  done: string
}

export const maintenanceText = {
  title: 'Maintenance',
  intro: 'Each task that finishes or fails is recorded in the audit trail, as soon as the storage takes it.',
  closed: 'This till may only sell',
  closedWhy:
    'In a cluster with users, only root can do maintenance. Ask whoever runs the cluster to do it with etcdctl.',
  atInviter:
    'The nodes run on the till that invited this one. Go there to change their number, or to replace, stop or start one.',
  groups: { practice: 'Drill and space', nodes: 'Manage nodes', advanced: 'Advanced' },
  selling: (baskets: number) => `${counted(baskets, 'sale is', 'sales are')} in progress`,
  sellingWaits:
    'The tills may pause for some seconds at each node. It is better to wait until nobody is selling.',
  noneFits: 'No node can be chosen for this right now.',
  node: 'Node',
  size: 'Nodes',
  cancel: 'Not now',
  callOff: 'Cancel',
  running: (name: string) => `${name}: in progress`,
  failed: (name: string) => `${name}: failed`,
  room: (freed: number, used: number, quota: number | undefined, isRaised = false) =>
    `${[isRaised && 'It raised the limit.', freed > 0 && `It freed ${bytes(freed)}.`].filter(Boolean).join(' ') || 'There was nothing to free.'} The house’s data takes ${bytes(used)}${quota ? ` of ${bytes(quota)}` : ''}.`,
  pause: (ms: number, wentOn: boolean) =>
    `The longest time without a confirmed write was ${duration(ms)}. ${
      wentOn
        ? 'Selling went on, and the node is back.'
        : 'That stopped selling: another node failed too, or the computer is too slow. The node is back.'
    }`,
  peerUrl: 'Address for the other nodes',
  peerUrlHint: 'Such as http://10.0.0.4:2380',
  sizes: { '1': '1 (none may fail)', '3': '3 (one may fail)', '5': '5 (two may fail)' },
  steps: {
    'backing-up': () => 'Waiting until the backup is written…',
    compacting: () => 'Dropping outdated copies…',
    defragmenting: node => `${node} is freeing disk space…`,
    enlarging: node => `${node} is starting again with more space…`,
    disarming: () => 'Clearing any alarm…',
    leading: node => `${node} is taking the lead…`,
    down: node => `${node} is down. Selling continues on the others…`,
    starting: node => `${node} is starting again…`,
    joining: node => `${node} is joining…`,
    'catching-up': node => `${node} is copying everything from the others…`,
    leaving: node => `${node} is leaving…`,
    awaited: (node, version) =>
      `Now start ${version ? `etcd ${version}` : 'etcd'} on ${node} with this command. It counts as soon as it has caught up.`,
  } satisfies Record<TaskStep['is'], (node: string, version?: string) => string>,

  tasks: {
    drill: {
      name: 'Drill: fail a node now',
      says: 'Stops a node for ten seconds and measures the pause at the tills. Customers may wait a second or two.',
      begin: 'Fail it now',
      done: 'The drill is over',
    },
    resize: {
      name: 'Change the number of nodes',
      says: 'You can keep selling. Several nodes on one computer protect against a crashed process, not against losing the computer.',
      begin: 'Change',
      done: 'The cluster has its new size',
    },
    replace: {
      name: 'Replace a node',
      says: 'For a node with damaged data: an empty one takes its place and copies everything from the others. You can keep selling.',
      begin: 'Replace it',
      done: 'The node was replaced',
    },
    'add-member': {
      name: 'Add a node',
      says: 'On another computer: you get the command that starts it there. You can keep selling.',
      begin: 'Add it',
      done: 'The new node is part of the cluster',
    },
    'remove-member': {
      name: 'Remove a node',
      says: 'Permanently: it cannot come back with its old data. Remove a dead node before you add a new one.',
      begin: 'Remove it',
      done: 'The node is removed',
    },
    'make-room': {
      name: 'Make room',
      says: 'Frees the space of outdated copies of the data. No sale is deleted, and a large house needs some minutes. If more than half is still in use, the application’s own nodes double their limit; with an etcd of your own, its operator raises it. On a full storage, the limit is raised first, and that may be all. Each node in turn is busy for a while; with a single node, selling pauses.',
      begin: 'Make room now',
      done: 'Making room is finished',
    },
    compact: {
      name: 'Compact',
      says: 'Drops outdated copies of the data, but no sale. The cluster does this every hour by itself.',
      begin: 'Compact',
      done: 'Outdated copies are dropped',
    },
    defragment: {
      name: 'Defragment',
      says: 'Frees disk space on one node after another, the leader last. Best when nobody is selling.',
      begin: 'Defragment',
      done: 'All nodes are defragmented',
    },
    disarm: {
      name: 'Clear alarms',
      says: 'Lets the cluster save changes again after it was full and room was made.',
      begin: 'Clear them',
      done: 'The alarms are cleared',
    },
    'move-leader': {
      name: 'Move the leader',
      says: 'Makes another node the leader. Sales pause for less than a second.',
      begin: 'Make it the leader',
      done: 'Another node is the leader',
    },
    stop: {
      name: 'Stop a node',
      says: 'It stays down until somebody starts it here, or restarts the application. One more failure may then stop selling.',
      begin: 'Stop it',
      done: 'The node is down',
    },
    start: {
      name: 'Start a node',
      says: 'It catches up on what it missed, and counts again.',
      begin: 'Start it',
      done: 'The node answers',
    },
  } satisfies Record<ClusterTask['task'], TaskWords>,
}
