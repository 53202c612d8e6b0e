import { Etcd3, type IRangeRequest } from 'etcd3'
import { type GrpcCallOptions, decodedBy } from './client'

/** Extends etcd3's client to replace calls that are buggy or slow. */
export class CallClient extends Etcd3 {
  readRange<T>(request: IRangeRequest, options: GrpcCallOptions, read: (bytes: Buffer) => T): Promise<T> {
    return this.pool.exec('KV', 'range', request, { ...options, interceptors: decodedBy(read) })
  }

  /** Replaces `maintenance.hashKV`, which calls a method that grpc-js does not have. */
  hashKeysAt(revision: number, options: GrpcCallOptions): Promise<unknown> {
    return this.pool.exec('Maintenance', 'HashKV', { revision }, options)
  }
}
