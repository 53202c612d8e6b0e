import pino from 'pino'
import { connect } from '../../electron/cluster/etcd/connection/index'
import type { Connection } from '../../electron/cluster/etcd/model'
import { defaultNamespace } from '../../electron/data/keyspace/index'

/** A direct connection to a till's cluster: to read what the till wrote, or to write values it must cope with. */
export function connectTo(endpoints: string[]): Connection {
  return connect({ endpoints, namespace: defaultNamespace, seed: 'e2e', log: pino({ level: 'silent' }) })
}
