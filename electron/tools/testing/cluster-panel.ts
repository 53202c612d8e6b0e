import { tmpdir } from 'node:os'
import { expect, vi } from 'vitest'
import type { ClusterTask } from '#shared/cluster/contract'
import { keptIn } from '../../cluster/data-folder'
import { watchHealth } from '../../cluster/etcd/health'
import { keyspace } from '../../data/keyspace'
import { systemClock } from '../../platform/clock'
import { createClusterPanel } from '../../services/cluster/service'
import type { WorkOptions } from '../../services/cluster/work'
import { createAuditLog } from '../../terminal/audit-log'
import { createConfirmations } from '../../terminal/confirmations'
import type { TestCluster } from './cluster'
import { keptInMemory } from './kept'
import { quietLog } from './log'
import { eventually } from './patience'

export const by = { username: 'ines' }

/** Opens a till's cluster panel without the rest of the till. */
export function openPanel(
  cluster: TestCluster,
  terminalId = 'T01',
  namespace?: string,
  more: Partial<WorkOptions> = {},
) {
  const connection = cluster.connection(namespace, { seed: terminalId })
  const nameOf = (endpoint: string) =>
    cluster.local.nodes.find(node => node.endpoint === endpoint)?.name ?? endpoint
  const health = watchHealth({ connection, nameOf })
  health.lookClosely()
  const panel = createClusterPanel({
    connection,
    health,
    home: { nodes: cluster.local, runBy: 'this-till' },
    terminalId,
    clock: systemClock,
    log: quietLog,
    auditLog: createAuditLog({ connection, terminalId, clock: systemClock }),
    confirmations: createConfirmations(systemClock),
    openBaskets: () => 0,
    closedTill: () => undefined,
    backups: () => ({}),
    dataDir: tmpdir(),
    waitingRecords: keptIn(tmpdir()).waitingRecords,
    drillMs: 2_000,
    fillings: keptInMemory(),
    diary: keptInMemory(),
    ...more,
  })
  return {
    connection,
    health,
    panel,
    async run(task: ClusterTask) {
      await panel.begin(by, task)
      await vi.waitFor(() => expect(panel.state().task?.phase).not.toBe('running'), 60_000)
      return panel.state().task
    },
    [Symbol.dispose]() {
      void panel.close()
      health.close()
    },
  }
}

export const untilKnown = ({ panel }: ReturnType<typeof openPanel>, nodes: number) =>
  eventually(() => expect(panel.state().nodes.filter(({ answers }) => answers)).toHaveLength(nodes))

export const trail = {
  /** Asserts that the audit trail records the task and the user who ran it. */
  async has({ connection }: ReturnType<typeof openPanel>, action: string, detail: object) {
    await eventually(async () => {
      const { kvs } = await connection.range(keyspace.audit.prefix('T01'), 'audit:U')
      expect(kvs.map(kv => keyspace.audit.read(kv))).toContainEqual(
        expect.objectContaining({ action, actor: 'ines', detail: expect.objectContaining(detail) }),
      )
    })
  },
}
