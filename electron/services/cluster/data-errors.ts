import { isDatedAhead, isOfAnotherVenue } from '#shared/backups/backups'
import type { BackupsState } from '#shared/backups/contract'
import type { ClusterHealth } from '#shared/cluster/contract'
import type { IntegrityCheckResult } from '#shared/cluster/integrity-check-contract'

type DataErrorCheck = NonNullable<ClusterHealth['dataErrors']>

/** The errors found by the latest check, unless superseded by another till's good backup or by a restore. */
export function dataErrorsIn(
  integrityCheck: Pick<IntegrityCheckResult, 'at' | 'found'> | undefined,
  {
    backups,
    ownerId,
    lastVerified,
    restored,
  }: Pick<BackupsState, 'backups' | 'ownerId' | 'lastVerified' | 'restored'>,
  nowMs: number,
): DataErrorCheck | undefined {
  const checks = backups
    .filter(backup => !isOfAnotherVenue(backup, ownerId) && !isDatedAhead(backup, nowMs))
    .flatMap(({ takenAt: at, found }): DataErrorCheck[] =>
      found ? [{ by: 'backup', at, count: found.violations }] : [],
    )
  if (integrityCheck)
    checks.push({
      by: 'proof',
      at: integrityCheck.at,
      count: Object.values(integrityCheck.found).reduce((sum, count) => sum + count, 0),
    })
  const [latest] = checks.sort((one, other) => other.at.localeCompare(one.at))
  if (!latest?.count) return undefined
  return [lastVerified?.takenAt, restored?.at].some(at => at && at > latest.at) ? undefined : latest
}
