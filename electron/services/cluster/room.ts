import { type BackgroundJob, backgroundJob } from '../../cluster/background-job'
import type { HealthWatch, MonitoredNode } from '../../cluster/etcd/health'
import type { Connection } from '../../cluster/etcd/model'
import type { Uses } from '../../terminal/uses'
import { quotaAt } from './larger-quota'

/** A write copies the pages that it changes. With less free space than this, the next writes would raise the alarm again. */
const leastRoomBytes = 2 * 1024 ** 2

/** Queries the nodes directly, because the health page's data may be several seconds old. */
export async function spaceNow(connection: Connection) {
  const members = (await connection.members()).filter(member => member.answers)
  const quotas = await Promise.all(
    members.map(({ endpoint }) => quotaAt(connection, endpoint).catch(() => 0)),
  )
  const known = quotas.filter(bytes => bytes > 0)
  return {
    fileBytes: Math.max(0, ...members.map(({ dbSizeBytes = 0 }) => dbSizeBytes)),
    usedBytes: Math.max(0, ...members.map(({ dbInUseBytes = 0 }) => dbInUseBytes)),
    ...(known.length > 0 && { quotaBytes: Math.min(...known) }),
  }
}

/** Undefined if the nodes do not report their quota. */
export const hasRoom = ({
  fileBytes,
  quotaBytes,
}: Awaited<ReturnType<typeof spaceNow>>): boolean | undefined =>
  quotaBytes === undefined ? undefined : quotaBytes - fileBytes >= leastRoomBytes

export const saysFull = (nodes: readonly MonitoredNode[]): boolean =>
  nodes.some(({ status }) => status?.answers && status.alarms?.includes('NOSPACE'))

/**
 * Re-enables writes if a full cluster has space again. etcd's alarm stays raised even after a restart with a larger
 * quota.
 * @returns whether the cluster has space
 */
export async function resumeIfRoom(connection: Connection): Promise<boolean> {
  if (!hasRoom(await spaceNow(connection))) return false
  await connection.care.disarm()
  return true
}

export function resumeWithRoom(
  options: Uses<'connection' | 'clock' | 'log'> & {
    health: Pick<HealthWatch, 'nodes' | 'mayMaintain' | 'refresh'>
  },
): BackgroundJob {
  const { connection, health, log } = options
  return backgroundJob(options, {
    name: 'resume-with-room',
    does: 'check whether the full cluster has space again',
    everyMs: 2_000,
    async work() {
      if (!health.mayMaintain || !saysFull(health.nodes) || !(await resumeIfRoom(connection))) return
      await health.refresh()
      log.info({ 'event.action': 'room-again' }, 'the cluster has space again, so its alarm was cleared')
    },
  })
}
