import type { EtcdMember } from '../model'

/**
 * Updates the endpoints as nodes join and leave. This happens only if the connection was given exactly the URLs that the
 * members advertise. Any other connection (to a tunnel, a load balancer or a single node) keeps its endpoints.
 */
export function followMembers(
  given: readonly string[],
): (members: readonly EtcdMember[]) => string[] | undefined {
  let follows: boolean | undefined
  const protocols = new Set(given.map(endpoint => new URL(endpoint).protocol))
  return members => {
    const advertised = members
      .filter(({ learner }) => !learner)
      .flatMap(({ clientUrls }) => clientUrls.filter(url => protocols.has(new URL(url).protocol)))
    follows ??= isSame(given, advertised)
    return follows && advertised.length > 0 ? advertised : undefined
  }
}

const isSame = (one: readonly string[], other: readonly string[]): boolean =>
  new Set(one).size === new Set(other).size && one.every(each => other.includes(each))
