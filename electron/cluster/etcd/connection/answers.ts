import protobuf from 'protobufjs/minimal.js'
import type { KeyValue, KeyValueChange, RangeResult } from '../model'

/** etcd's WatchResponse, converted to the types in model.ts. */
export interface WatchMessage {
  clusterId: string
  revision: number
  created: boolean
  canceled: boolean
  /** The revision of the compaction that cancelled the watch, or 0 if it was not cancelled by a compaction. */
  compactRevision: number
  cancelReason: string
  /** Whether the last revision's changes continue in the next message. */
  fragment: boolean
  changes: KeyValueChange[]
}

/**
 * Decodes watch and range responses, and strips `namespace` from their keys. etcd3's decoder fills in every field and
 * formats each number as a decimal string, which is too slow for a till that reads every sold place. The field numbers
 * come from etcd 3.5 `api/etcdserverpb/rpc.proto` and `api/mvccpb/kv.proto`.
 */
export function answerReaders(namespace: string) {
  let lastClusterId: protobuf.Long | undefined
  let lastClusterText = ''

  /** Cached, because the id is the same in every response and expensive to format. */
  function clusterId(reader: protobuf.Reader): string {
    const id = reader.uint64() as protobuf.Long
    if (id.low !== lastClusterId?.low || id.high !== lastClusterId.high) {
      lastClusterId = id
      lastClusterText = String(id)
    }
    return lastClusterText
  }

  function header(reader: protobuf.Reader, message: WatchMessage | RangeResult): void {
    const end = endOfMessage(reader)
    while (reader.pos < end) {
      const tag = reader.uint32()
      if (tag >>> 3 === 1) message.clusterId = clusterId(reader)
      else if (tag >>> 3 === 3) message.revision = number(reader)
      else reader.skipType(tag & 7)
    }
  }

  function keyValue(reader: protobuf.Reader): KeyValue {
    const kv: KeyValue = {
      key: '',
      value: '',
      createRevision: 0,
      modRevision: 0,
      version: 0,
      leaseId: undefined,
    }
    const end = endOfMessage(reader)
    while (reader.pos < end) {
      const tag = reader.uint32()
      if (tag >>> 3 === 1) kv.key = reader.string().slice(namespace.length)
      else if (tag >>> 3 === 2) kv.createRevision = number(reader)
      else if (tag >>> 3 === 3) kv.modRevision = number(reader)
      else if (tag >>> 3 === 4) kv.version = number(reader)
      else if (tag >>> 3 === 5) kv.value = reader.string()
      else if (tag >>> 3 === 6) kv.leaseId = leaseId(reader)
      else reader.skipType(tag & 7)
    }
    return kv
  }

  function change(reader: protobuf.Reader): KeyValueChange {
    let isDelete = false
    let kv: KeyValue | undefined
    let former: KeyValue | undefined
    const end = endOfMessage(reader)
    while (reader.pos < end) {
      const tag = reader.uint32()
      if (tag >>> 3 === 1) isDelete = reader.uint32() === 1
      else if (tag >>> 3 === 2) kv = keyValue(reader)
      else if (tag >>> 3 === 3) former = keyValue(reader)
      else reader.skipType(tag & 7)
    }
    if (!kv) throw new Error('etcd told of a change without its key')
    const { key, modRevision: revision } = kv
    const read: KeyValueChange = isDelete
      ? { type: 'delete', key, revision }
      : { type: 'put', key, kv, revision }
    return former ? { ...read, former } : read
  }

  function range(bytes: Uint8Array): RangeResult {
    const reader = protobuf.Reader.create(bytes)
    const kvs: KeyValue[] = []
    const result: RangeResult = { clusterId: '', revision: 0, kvs, count: 0, more: false }
    while (reader.pos < reader.len) {
      const tag = reader.uint32()
      if (tag >>> 3 === 1) header(reader, result)
      else if (tag >>> 3 === 2) kvs.push(keyValue(reader))
      else if (tag >>> 3 === 3) result.more = reader.bool()
      else if (tag >>> 3 === 4) result.count = number(reader)
      else reader.skipType(tag & 7)
    }
    return result
  }

  function watch(bytes: Uint8Array): WatchMessage {
    const reader = protobuf.Reader.create(bytes)
    const message: WatchMessage = {
      clusterId: '',
      revision: 0,
      created: false,
      canceled: false,
      compactRevision: 0,
      cancelReason: '',
      fragment: false,
      changes: [],
    }
    while (reader.pos < reader.len) {
      const tag = reader.uint32()
      if (tag >>> 3 === 1) header(reader, message)
      else if (tag >>> 3 === 3) message.created = reader.bool()
      else if (tag >>> 3 === 4) message.canceled = reader.bool()
      else if (tag >>> 3 === 5) message.compactRevision = number(reader)
      else if (tag >>> 3 === 6) message.cancelReason = reader.string()
      else if (tag >>> 3 === 7) message.fragment = reader.bool()
      else if (tag >>> 3 === 11) message.changes.push(change(reader))
      else reader.skipType(tag & 7)
    }
    return message
  }

  return { range, watch }
}

const endOfMessage = (reader: protobuf.Reader) => reader.uint32() + reader.pos
/** 0 means no lease. A bigint is formatted several times faster than a `Long`. */
function leaseId(reader: protobuf.Reader): string | undefined {
  const { high, low } = reader.int64() as protobuf.Long
  return high || low ? String((BigInt(high) << 32n) | BigInt(low >>> 0)) : undefined
}

/** Reads a varint without making a `Long`. Revisions and versions are never negative, and stay far below 2^53. */
function number(reader: protobuf.Reader): number {
  let value = 0
  for (let weight = 1; ; weight *= 128) {
    const byte = reader.buf[reader.pos++]
    if (byte === undefined) throw new RangeError('An answer from etcd ends within a number')
    value += (byte & 127) * weight
    if (byte < 128) return value
  }
}
