import { Etcd3, type ISnapshotResponse, type IWatchRequest } from 'etcd3'
import { answerReaders, type WatchMessage } from './answers'

/** A grpc-js watch stream that emits our own message type. */
export interface RawWatch {
  on(event: 'data', listener: (message: WatchMessage) => void): this
  on(event: 'error', listener: (error: Error) => void): this
  on(event: 'end', listener: () => void): this
  write(request: IWatchRequest): unknown
  cancel(): void
}

/** etcd3 returns a Node stream, although its type does not say so. */
export type RawSnapshot = AsyncIterable<ISnapshotResponse> & { cancel(): void }

/** Extends etcd3's client so that we can open long-lived streams ourselves. */
export class StreamClient extends Etcd3 {
  /** etcd3's own `maintenance.snapshot()` sends no credentials, so a cluster with users refuses it. */
  snapshot(): Promise<RawSnapshot> {
    return this.pool.withConnection('Maintenance', ({ client, metadata }) => {
      const { snapshot } = client as unknown as {
        snapshot(request: object, metadata: object): RawSnapshot
      }
      return snapshot.call(client, {}, metadata)
    })
  }

  /** Like etcd3's `watchClient.watch()`, but leaves it to the caller to mark the host as failed if the stream breaks. */
  open(namespace: string): Promise<RawWatch> {
    return this.pool.withConnection('Watch', ({ client, metadata }) => {
      const { watch } = client as unknown as { watch: { requestSerialize(request: IWatchRequest): Buffer } }
      // Makes a member with no leader end the watch instead of going silent (v3rpc/interceptor.go).
      metadata.set('hasleader', 'true')
      return client.makeBidiStreamRequest(
        '/etcdserverpb.Watch/Watch',
        watch.requestSerialize,
        answerReaders(namespace).watch,
        metadata,
      )
    })
  }
}
