import { LocalClusterFailure } from '../../../cluster/etcd/local'
import type { LocalNodeConfig } from '../../../cluster/etcd/local/cluster-shape'
import { type FoundNode, type Starting, whoStarts } from '../../../cluster/etcd/local/who-starts'

/** A node to start; `flags` are extra etcd flags that a mutant's rule adds. */
export interface NodeStartOptions extends Starting {
  flags?: readonly string[]
}

/** Determines which nodes start after the whole cluster has been down. */
export interface StartRule {
  whoStarts(found: readonly FoundNode[], usedBefore: boolean): NodeStartOptions[]
  /** The nodes to start after a person has chosen to continue with one node's data. */
  goingOnWith(...decided: Parameters<typeof goingOnWith>): NodeStartOptions[]
}

/**
 * Starts the chosen node with just enough empty nodes to form a majority, so that no other node can be elected. Its whole
 * log therefore survives, as in the product's own rescue procedure, and the cluster keeps its revisions for the checker.
 */
function goingOnWith(name: string, nodes: readonly LocalNodeConfig[]): Starting[] {
  const [own, others] = [nodes.filter(node => node.name === name), nodes.filter(node => node.name !== name)]
  const beside = others.slice(0, Math.floor(nodes.length / 2))
  return [
    ...own.map(node => ({ node, as: 'member' as const })),
    ...beside.map(node => ({ node, as: 'newcomer' as const })),
  ]
}

/** The embedded cluster's real rule for which nodes start. */
export const theRule: StartRule = { whoStarts, goingOnWith }

/** @returns an empty list if a person has to decide */
export function whoBegins(
  rule: StartRule,
  found: readonly FoundNode[],
  goOnWith: string | undefined,
): NodeStartOptions[] {
  const nodes = found.map(({ node }) => node)
  if (goOnWith !== undefined) return rule.goingOnWith(goOnWith, nodes)
  try {
    return rule.whoStarts(found, true)
  } catch (error) {
    if (error instanceof LocalClusterFailure && error.reason === 'data-lost') return []
    throw error
  }
}
