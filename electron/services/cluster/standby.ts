import { connect } from '../../cluster/etcd/connection'
import type { MonitoredNode } from '../../cluster/etcd/health'
import { NodeBook } from '../../cluster/etcd/health/nodes'
import type { Connection } from '../../cluster/etcd/model'
import type { Home } from '../../terminal/home'
import type { Uses } from '../../terminal/uses'

const metricsEveryMs = 30_000

/** Measures the standby's node over a separate connection, because the till's own connection has only the voting nodes. */
export function watchStandby({
  home,
  connection,
  clock,
  log,
}: Uses<'connection' | 'clock' | 'log'> & { home: Pick<Home, 'nodeAgent'> }) {
  const computers = () => home.nodeAgent?.state().names
  let watched: { endpoint: string; own: Connection; book: NodeBook; metricsAt: number } | undefined
  let isAsking = false

  function follow(): void {
    const name = home.nodeAgent?.state().house.computers.find(({ role }) => role === 'copy')?.name
    // A replaced computer may have had the same name.
    const [endpoint] = Object.entries(computers() ?? {}).findLast(([, each]) => each === name) ?? []
    if (endpoint === watched?.endpoint) return
    watched?.own.close()
    watched = undefined
    if (endpoint === undefined) return
    const own = connect({ endpoints: [endpoint], namespace: connection.namespace, seed: endpoint, log })
    own.moveTo({ endpoints: [endpoint], isInOrder: true })
    watched = { endpoint, own, book: new NodeBook(own, { nameOf: String, computers }), metricsAt: 0 }
  }

  return {
    nodes: (): MonitoredNode[] => watched?.book.all ?? [],
    async poll(): Promise<void> {
      follow()
      const asked = watched
      if (!asked || isAsking) return
      isAsking = true
      await asked.book.askStatus()
      if (asked.book.isOutdated || clock.monotonic() - asked.metricsAt > metricsEveryMs) {
        asked.metricsAt = clock.monotonic()
        await asked.book.askMore()
      }
      isAsking = false
    },
    close: () => watched?.own.close(),
  }
}
