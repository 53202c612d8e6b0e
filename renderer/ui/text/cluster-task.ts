import type { ClusterTask } from '#shared/contract/cluster'

const words: Partial<Record<string, string>> = {
  'make-room': 'making room',
  compact: 'compacting it',
  defragment: 'defragmenting it',
  disarm: 'clearing its alarms',
  'move-leader': 'moving its leader',
  drill: 'a drill',
  stop: 'stopping a node',
  start: 'starting a node',
  replace: 'replacing a node',
  resize: 'changing the number of nodes',
  'add-member': 'adding a node',
  'remove-member': 'removing a node',
  restore: 'restoring a backup',
} satisfies Record<ClusterTask['task'] | 'restore', string>

/** The name of another admin's cluster task. A newer till may run tasks that this one does not know. */
export const clusterTaskText = (task: string): string => words[task] ?? 'another task'
