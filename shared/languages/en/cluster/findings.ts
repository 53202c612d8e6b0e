import type { ClusterFinding } from '../../../cluster/contract'
import { floorsWithUsers } from '../../../cluster/etcd-floor'
import { count, duration, listOf } from '../format'

export interface FindingText {
  says(nodes: string, value: number, isSingle: boolean): string
  next: string
}

const share = (value: number) => `${Math.round(value * 100)}%`

/** Node problems and their remedies, most urgent first. */
export const findingText: Record<ClusterFinding['is'], FindingText> = {
  full: {
    says: (nodes, _, isSingle) =>
      `${nodes || 'The cluster'} ${isSingle || !nodes ? 'has' : 'have'} no space left`,
    next: 'Nothing can be sold until you reclaim space. This raises the quota or frees up space without deleting any sales.',
  },
  silent: {
    says: (nodes, _, isSingle) => `${nodes} ${isSingle ? 'is' : 'are'} unreachable`,
    next: 'Check that the computer is running and connected to the network.',
  },
  certificate: {
    says: nodes => `The certificate for ${nodes} is not valid`,
    next: 'If it has expired, renew it on that computer. Also check the date and time on both computers.',
  },
  corrupt: {
    says: nodes => `The data on ${nodes} does not match the other nodes`,
    next: 'Replace the node. The new one will copy all data from the others.',
  },
  'little-space': {
    says: (nodes, value) => `The database on ${nodes} has reached ${share(value)} of its quota`,
    next: 'Reclaim space before the database is full, or sales will stop.',
  },
  'slow-disk': {
    says: (nodes, value) => `Disk writes on ${nodes} are taking ${duration(value)}`,
    next: 'This slows down sales. Close any other programs that write to that disk.',
  },
  'slow-commit': {
    says: (nodes, value) => `Database commits on ${nodes} are taking ${duration(value)}`,
    next: 'This slows down sales. Close any other programs that write to that disk.',
  },
  'slow-peers': {
    says: (nodes, value) => `Network latency from ${nodes} to the other nodes is ${duration(value)}`,
    next: 'Check the network between the computers.',
  },
  restless: {
    says: (_, value) => `The leader has changed ${count(value)} times in 15 min`,
    next: 'Sales pause during each election. If no nodes were stopped on purpose, check for a slow disk or network.',
  },
  failing: {
    says: (nodes, value) => `${count(value)} writes failed on ${nodes} in 15 min`,
    next: 'The tills retry failed writes. Check for a slow disk or network.',
  },
  'old-version': {
    says: (nodes, _, isSingle) =>
      `${nodes} ${isSingle ? 'is' : 'are'} running an etcd version with known bugs`,
    next: 'This version is no longer supported. Update etcd.',
  },
  'users-read-too-much': {
    says: nodes => `The etcd version on ${nodes} lets users read data without permission`,
    next: `Update etcd to ${floorsWithUsers.join(', ')} or later. You can keep selling.`,
  },
  'much-unused': {
    says: (nodes, value) => `Only ${share(value)} of the database file on ${nodes} is in use`,
    next: 'Reclaim space at a quiet time.',
  },
}

/** A finding as one sentence about the named nodes. */
export const findingSentence = ({ is, value = 0 }: ClusterFinding, names: readonly string[]): string =>
  findingText[is].says(listOf(names), value, names.length === 1)
