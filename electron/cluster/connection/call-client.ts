import { Etcd3 } from 'etcd3'
import type { CallOptions } from './client'

/** etcd3's client, with a call that it gets wrong. */
export class CallClient extends Etcd3 {
  /** In place of `maintenance.hashKV`, which names a method that grpc-js does not have. */
  hashKeysAt(revision: number, options: CallOptions): Promise<unknown> {
    return this.pool.exec('Maintenance', 'HashKV', { revision }, options)
  }
}
