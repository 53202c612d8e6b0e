import type { ClusterTask, Finding } from '#shared/contract/cluster'
import { count } from '../../../ui/text/common'
import { duration } from '../../../ui/text/units'

interface FindingText {
  says(nodes: string, value: number, isOne: boolean): string
  next: string
  /** The maintenance task that fixes the problem. */
  helps?: ClusterTask['task']
  /** The task helps at once, and does not disturb selling. */
  isSafe?: true
}

const share = (value: number) => `${Math.round(value * 100)} %`

/** What can be wrong with a node, the most urgent first, and what to do. */
export const findingText: Record<Finding['is'], FindingText> = {
  full: {
    says: (nodes, _, isOne) => `${nodes || 'The cluster'} ${isOne || !nodes ? 'has' : 'have'} no space left`,
    next: 'Nothing can be sold until there is room. Making room deletes old changes, but no sale.',
    helps: 'make-room',
    isSafe: true,
  },
  silent: {
    says: (nodes, _, isOne) => `${nodes} ${isOne ? 'does' : 'do'} not answer`,
    next: 'Check that its computer is running, and the network to it.',
    helps: 'start',
    isSafe: true,
  },
  certificate: {
    says: nodes => `The certificate of ${nodes} is not valid`,
    next: 'It may have expired: renew it on that computer. Also check the date and time there and here.',
  },
  corrupt: {
    says: nodes => `The data of ${nodes} differs from the others’`,
    next: 'Replace it with an empty node, which copies everything from the others.',
    helps: 'replace',
  },
  'little-space': {
    says: (nodes, value) => `The database of ${nodes} has used ${share(value)} of its space`,
    next: 'Make room before it is full, or selling will stop.',
    helps: 'make-room',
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
    next: 'Sales pause each time. Look for a slow disk or a slow network.',
  },
  failing: {
    says: (nodes, value) => `${count(value)} changes failed at ${nodes} in 15 min`,
    next: 'The tills retry them. Look for a slow disk or a slow network.',
  },
  'old-version': {
    says: (nodes, _, isOne) => `${nodes} ${isOne ? 'runs' : 'run'} an etcd with known faults`,
    next: 'Update it: this version is no longer supported.',
  },
  'much-unused': {
    says: (nodes, value) => `Only ${share(value)} of the database of ${nodes} is in use`,
    next: 'Make room when nobody is selling.',
    helps: 'make-room',
  },
}

/** The findings, the most urgent first, each with the nodes it concerns. */
export function foundAt(nodes: readonly { name: string; findings?: readonly Finding[] | undefined }[]) {
  const kinds = Object.keys(findingText) as Finding['is'][]
  return kinds.flatMap(is => {
    const of = ({ findings = [] }: (typeof nodes)[number]) => findings.find(finding => finding.is === is)
    const concerned = nodes.filter(of)
    const finding = concerned[0] && of(concerned[0])
    const names = concerned.map(({ name }) => name)
    return finding ? { is, names, says: findingSentence(finding, names) } : []
  })
}

/** A finding as one sentence about the named nodes. */
export const findingSentence = ({ is, value = 0 }: Finding, names: readonly string[]): string =>
  findingText[is].says(new Intl.ListFormat('en-GB').format(names), value, names.length === 1)
