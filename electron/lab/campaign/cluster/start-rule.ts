import { LocalClusterFailure } from '../../../cluster/local'
import { type FoundNode, goingOnWith, type Starting, whoStarts } from '../../../cluster/local/who-starts'

/** A node that starts; `flags` are what a wrong rule tells etcd besides. */
export interface Beginning extends Starting {
  flags?: readonly string[]
}

/** Which nodes start after all were down. */
export interface StartRule {
  whoStarts(found: readonly FoundNode[], usedBefore: boolean): Beginning[]
  /** Where a person has decided to go on with what one node has. */
  goingOnWith(...decided: Parameters<typeof goingOnWith>): Beginning[]
}

/** The embedded cluster's own. */
export const theRule: StartRule = { whoStarts, goingOnWith }

/** @returns nobody where a person has to decide */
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
