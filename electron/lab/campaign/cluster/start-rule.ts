import { LocalClusterFailure } from '../../../cluster/local'
import { type FoundNode, goingOnWith, type Starting, whoStarts } from '../../../cluster/local/who-starts'

/** A node to start; `flags` are extra etcd flags that a mutant's rule adds. */
export interface Beginning extends Starting {
  flags?: readonly string[]
}

/** Which nodes start after all were down. */
export interface StartRule {
  whoStarts(found: readonly FoundNode[], usedBefore: boolean): Beginning[]
  /** The nodes to start after a person chose to continue with one node's data. */
  goingOnWith(...decided: Parameters<typeof goingOnWith>): Beginning[]
}

/** The embedded cluster's real rule. */
export const theRule: StartRule = { whoStarts, goingOnWith }

/** @returns no nodes if a person has to decide */
export function whoBegins(
  rule: StartRule,
  found: readonly FoundNode[],
  goOnWith: string | undefined,
): Beginning[] {
  const nodes = found.map(({ node }) => node)
  if (goOnWith !== undefined) return rule.goingOnWith(goOnWith, nodes)
  try {
    return rule.whoStarts(found, true)
  } catch (error) {
    if (error instanceof LocalClusterFailure && error.reason === 'data-lost') return []
    throw error
  }
}
