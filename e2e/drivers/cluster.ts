import pino from 'pino'
import { connect } from '../../electron/cluster/etcd/connection/index'
import type { Connection } from '../../electron/cluster/etcd/model'
import { defaultNamespace } from '../../electron/data/keyspace/index'

/** A direct connection to a till's cluster, for reading what the till wrote or writing values for the till to handle. */
export function connectTo(endpoints: string[]): Connection {
  return connect({ endpoints, namespace: defaultNamespace, seed: 'e2e', log: pino({ level: 'silent' }) })
}
