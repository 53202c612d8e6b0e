import { ClusterFailure, type Connection } from '../model'

/** The first revision from `wanted` up to `newest` that etcd has not compacted. */
export async function oldestKept(connection: Connection, wanted: number, newest: number): Promise<number> {
  const isKept = (revision: number) =>
    connection.get('\0', { revision }).then(
      () => true,
      (error: unknown) => {
        if (error instanceof ClusterFailure && error.reason === 'compacted') return false
        throw error
      },
    )
  if (wanted >= newest) return newest
  if (await isKept(wanted)) return wanted
  let [gone, kept] = [wanted, newest]
  while (kept - gone > 1) {
    const middle = gone + Math.floor((kept - gone) / 2)
    if (await isKept(middle)) kept = middle
    else gone = middle
  }
  return kept
}
