import type { WantedAccess } from '#shared/tills/access-contract'
import type { ClusterAccess, Credentials } from '../../../cluster/etcd/access/model'

/**
 * The credentials to send when a user edits the cluster connection. Fields left empty are filled in from the current
 * credentials, but only for the current nodes or for nodes certified by the same CA. Otherwise, anyone at the till could
 * have the password sent to their own server.
 */
export function completed(
  { endpoints, namespace: _, ...given }: WantedAccess,
  inUse: ClusterAccess,
): Credentials {
  const known = inUse.credentials?.authority
  const authority = given.authority ?? known
  const isMeantFor = (endpoint: string) =>
    inUse.endpoints.includes(endpoint) || (known !== undefined && endpoint.startsWith('https:'))
  const isKept = authority === known && endpoints.every(isMeantFor)
  // `authority` comes last, so that an `undefined` in `given` cannot replace it with the public authorities.
  return { ...(isKept && inUse.credentials), ...given, authority }
}
