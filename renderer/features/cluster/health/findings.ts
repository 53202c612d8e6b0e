import type { ClusterFinding, ClusterTask } from '#shared/cluster/contract'
import { findingSentence, findingText } from '../../../ui/text/later'

/** The maintenance task that fixes a finding. A safe task takes effect immediately and does not disrupt selling. */
export const remedies: Partial<Record<ClusterFinding['is'], { helps: ClusterTask['task']; isSafe?: true }>> =
  {
    full: { helps: 'make-room', isSafe: true },
    silent: { helps: 'start', isSafe: true },
    corrupt: { helps: 'replace' },
    'little-space': { helps: 'make-room' },
    'much-unused': { helps: 'make-room' },
  }

/** The findings, most urgent first, each with the affected nodes. */
export function foundAt(
  nodes: readonly { name: string; findings?: readonly ClusterFinding[] | undefined }[],
) {
  const kinds = Object.keys(findingText) as ClusterFinding['is'][]
  return kinds.flatMap(is => {
    const of = ({ findings = [] }: (typeof nodes)[number]) => findings.find(finding => finding.is === is)
    const concerned = nodes.filter(of)
    const finding = concerned[0] && of(concerned[0])
    const names = concerned.map(({ name }) => name)
    return finding ? { is, names, says: findingSentence(finding, names) } : []
  })
}
