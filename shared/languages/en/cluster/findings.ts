import type { Finding } from '../../../cluster/contract'
import { floorsWithUsers } from '../../../cluster/etcd-floor'
import { count, duration, listOf } from '../format'

export interface FindingText {
  says(nodes: string, value: number, isSingle: boolean): string
  next: string
}

const share = (value: number) => `${Math.round(value * 100)} %`

/** What can be wrong with a node, the most urgent first, and what to do. */
export const findingText: Record<Finding['is'], FindingText> = {
  full: {
    says: (nodes, _, isSingle) =>
      `${nodes || 'The cluster'} ${isSingle || !nodes ? 'has' : 'have'} no space left`,
    next: 'Nothing can be sold until there is room. Making room raises the limit or frees space, and deletes no sale.',
  },
  silent: {
    says: (nodes, _, isSingle) => `${nodes} ${isSingle ? 'does' : 'do'} not answer`,
    next: 'Check that its computer is running, and the network to it.',
  },
  certificate: {
    says: nodes => `The certificate of ${nodes} is not valid`,
    next: 'It may have expired: renew it on that computer. Also check the date and time there and here.',
  },
  corrupt: {
    says: nodes => `The data of ${nodes} differs from the others’`,
    next: 'Replace it with an empty node, which copies everything from the others.',
  },
  'little-space': {
    says: (nodes, value) => `The database of ${nodes} has used ${share(value)} of its space`,
    next: 'Make room before it is full, or selling will stop.',
  },
  'slow-disk': {
    says: (nodes, value) => `The disk of ${nodes} takes ${duration(value)} for a write`,
    next: 'Sales wait for it. Close what else writes to that disk.',
  },
  'slow-commit': {
    says: (nodes, value) => `The disk of ${nodes} takes ${duration(value)} for a batch of changes`,
    next: 'Sales wait for it. Close what else writes to that disk.',
  },
  'slow-peers': {
    says: (nodes, value) => `Messages from ${nodes} to the others take ${duration(value)}`,
    next: 'Look at the network between the computers.',
  },
  restless: {
    says: (_, value) => `The nodes chose a new leader ${count(value)} times in 15 min`,
    next: 'Sales pause each time. Unless somebody stopped nodes, look for a slow disk or a slow network.',
  },
  failing: {
    says: (nodes, value) => `${count(value)} changes failed at ${nodes} in 15 min`,
    next: 'The tills retry them. Look for a slow disk or a slow network.',
  },
  'old-version': {
    says: (nodes, _, isSingle) => `${nodes} ${isSingle ? 'runs' : 'run'} an etcd with known faults`,
    next: 'Update it: this version is no longer supported.',
  },
  'users-read-too-much': {
    says: nodes => `The etcd of ${nodes} lets its users read more than they may`,
    next: `Update it to ${floorsWithUsers.join(', ')} or newer. You can keep selling.`,
  },
  'much-unused': {
    says: (nodes, value) => `Only ${share(value)} of the database of ${nodes} is in use`,
    next: 'Make room when nobody is selling.',
  },
}

/** A finding as one sentence about the named nodes. */
export const findingSentence = ({ is, value = 0 }: Finding, names: readonly string[]): string =>
  findingText[is].says(listOf(names), value, names.length === 1)
