import { noop } from 'cockatiel'
import type { Etcd3, IOptions } from 'etcd3'
import type { Credentials } from '../access/model'
import { limits } from './limits'
import './no-name-for-addresses'

/** The options for a grpc-js call. The type is derived from etcd3's types, because grpc-js is not a direct dependency. */
export type GrpcCallOptions = NonNullable<Parameters<Etcd3['kv']['txn']>[1]>
type Interceptor = NonNullable<NonNullable<GrpcCallOptions['interceptors']>[number]>

/** Makes a member with no leader reject the call immediately, before anything is proposed (v3rpc/interceptor.go). */
const requireLeader: Interceptor = (options, nextCall) => {
  const call = nextCall(options)
  const start = call.start.bind(call)
  call.start = (metadata, listener) => {
    metadata.set('hasleader', 'true')
    start(metadata, listener)
  }
  // The type requires the grpc-js class, but only these methods are ever called.
  return call as ReturnType<Interceptor>
}

/**
 * etcd refuses a signed token (`--auth-token jwt`) after any change to a role or a user. This interceptor rewords the
 * error, because etcd3 fetches a new token only for one exact message.
 */
const signInAgain: Interceptor = (options, nextCall) => {
  const call = nextCall(options)
  const start = call.start.bind(call)
  call.start = (metadata, listener) => {
    start(metadata, {
      ...listener,
      onReceiveStatus: status => {
        const isOld = status.details === 'etcdserver: revision of auth store is old'
        listener?.onReceiveStatus?.(isOld ? { ...status, details: 'etcdserver: invalid auth token' } : status)
      },
    })
  }
  return call as ReturnType<Interceptor>
}

const withSignIn = [requireLeader, signInAgain]

/** Decodes a call's response with `read` instead of etcd3's decoder. grpc-js creates a new method definition for each call. */
export const decodedBy = (read: (bytes: Buffer) => unknown): Interceptor[] => [
  ...withSignIn,
  (options, nextCall) => {
    options.method_definition.responseDeserialize = read
    return nextCall(options) as ReturnType<Interceptor>
  },
]

/** Options that stop etcd3 from retrying a call, hiding its error or continuing to work in the background. */
export function clientOptions(endpoint: string, credentials: Credentials = {}): IOptions {
  const { username, password } = credentials
  const interceptors = username === undefined ? [requireLeader] : withSignIn
  return {
    hosts: endpoint,
    ...(endpoint.startsWith('https:') && { credentials: certificatesOf(credentials) }),
    ...(username !== undefined && password !== undefined && { auth: { username, password } }),
    // The library's default policies retry writes and hide the original error.
    faultHandling: { host: () => noop, global: noop },
    defaultCallOptions: call =>
      call.isStream
        ? { interceptors: [requireLeader] }
        : { interceptors, deadline: Date.now() + limits.deadlineMs.read },
    grpcOptions: {
      'grpc.keepalive_time_ms': limits.keepaliveTimeMs,
      'grpc.keepalive_timeout_ms': limits.keepaliveTimeoutMs,
      'grpc.max_receive_message_length': limits.maxReceiveBytes,
      'grpc-node.flow_control_window': limits.receiveWindowBytes,
      // Otherwise grpc-js would reach a cluster on the local network through the web proxy in `http_proxy`.
      'grpc.enable_http_proxy': 0,
      'grpc.initial_reconnect_backoff_ms': limits.reconnectBackoffMs.initial,
      'grpc.max_reconnect_backoff_ms': limits.reconnectBackoffMs.max,
      // Stop grpc-js from resending refused calls automatically. Only `Hosts` decides when to retry.
      'grpc.enable_retries': 0,
      // Nothing reads the statistics that grpc-js would otherwise keep for every call.
      'grpc.enable_channelz': 0,
      'grpc.service_config_disable_resolution': 1,
      'grpc.client_idle_timeout_ms': limits.idleConnectionMs,
      // Otherwise clients with identical options would share a connection, and after a reset the client would reuse its
      // connection to a frozen member.
      'grpc.use_local_subchannel_pool': 1,
    },
  }
}

/** If no authority is given, grpc-js uses Node's root certificates, although etcd3's types do not show this. */
function certificatesOf({ authority, certificate, key }: Credentials): NonNullable<IOptions['credentials']> {
  const pem = (text: string | undefined) => (text === undefined ? undefined : Buffer.from(text))
  const given = { rootCertificate: pem(authority), privateKey: pem(key), certChain: pem(certificate) }
  return given as NonNullable<IOptions['credentials']>
}
