import type { ILeaseKeepAliveResponse } from 'etcd3'
import { ClusterFailure, type Connection, isFull } from '../model'
import type { GrpcCallOptions } from './client'
import { asRefused } from './full-store'
import type { Host } from './host'
import type { Hosts } from './hosts'
import { limits } from './limits'

const { read, write } = limits.deadlineMs

/** If the response to a `grant` is lost, the orphaned lease simply expires. */
export function leasesOver(hosts: Hosts): Connection['leases'] {
  return {
    async grant(ttlSeconds, options) {
      const send = (host: Host, call: GrpcCallOptions) =>
        host.calls.leaseClient.leaseGrant({ TTL: ttlSeconds }, call)
      const granted = await hosts
        .write(send, options?.deadlineMs ?? write)
        .catch((error: unknown) => Promise.reject(isFull(error) ? asRefused(error) : error))
      return granted.ID
    },
    async renew(leaseId, options) {
      const send = (host: Host, call: GrpcCallOptions) =>
        renewOnce(host, leaseId, call).catch(async (error: unknown) => {
          if (/invalid auth token/.test(String(error))) await signInAgain(host, call)
          throw error
        })
      const secondsLeft = Number((await hosts.read(send, options?.deadlineMs ?? read)).TTL)
      if (secondsLeft <= 0) throw new ClusterFailure('refused', `Lease ${leaseId} is over`, 'lease-not-found')
      return secondsLeft
    },
    async revoke(leaseId, options) {
      const send = (host: Host, call: GrpcCallOptions) =>
        host.calls.leaseClient.leaseRevoke({ ID: leaseId }, call)
      await hosts.write(send, options?.deadlineMs ?? write)
    },
    async timeToLive(leaseId, options) {
      const send = (host: Host, call: GrpcCallOptions) =>
        host.calls.leaseClient.leaseTimeToLive({ ID: leaseId }, call)
      return Number((await hosts.read(send, options?.deadlineMs ?? read)).TTL)
    },
  }
}

/** etcd3 refreshes an expired token only when a unary call fails, never for a stream. Any read will do. */
async function signInAgain(host: Host, call: GrpcCallOptions): Promise<void> {
  await host.calls.kv.range({ key: Buffer.from([0]), serializable: true }, call).catch(() => {})
}

/** etcd renews leases only over a stream. This stream carries a single request and its answer. */
async function renewOnce(
  host: Host,
  leaseId: string,
  call: GrpcCallOptions,
): Promise<ILeaseKeepAliveResponse> {
  const stream = await host.calls.leaseClient.leaseKeepAlive(call)
  return new Promise((resolve, reject) => {
    stream.on('error', reject)
    stream.on('data', response => {
      resolve(response)
      stream.end()
    })
    stream.on('end', () => reject(new ClusterFailure('unavailable', 'The renewal was not answered')))
    stream.write({ ID: leaseId })
  })
}
