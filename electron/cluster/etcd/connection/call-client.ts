import { Etcd3, type IRangeRequest } from 'etcd3'
import { type GrpcCallOptions, decodedBy } from './client'

/** etcd3's client, with the calls that it gets wrong or makes slow. */
export class CallClient extends Etcd3 {
  readRange<T>(request: IRangeRequest, options: GrpcCallOptions, read: (bytes: Buffer) => T): Promise<T> {
    return this.pool.exec('KV', 'range', request, { ...options, interceptors: decodedBy(read) })
  }

  /** In place of `maintenance.hashKV`, which names a method that grpc-js does not have. */
  hashKeysAt(revision: number, options: GrpcCallOptions): Promise<unknown> {
    return this.pool.exec('Maintenance', 'HashKV', { revision }, options)
  }
}
