import { isIP } from 'node:net'

const loopback = /^(::1|(::ffff:)?127(\.\d+){3})$/

/**
 * The address used to rate-limit a customer's device. Only a proxy on this computer is allowed to supply the address.
 * Only the entry added by that proxy is trusted, because a client can forge the earlier entries.
 * @param peer the remote address of the connection
 * @param forwardedFor the request's `X-Forwarded-For` headers
 */
export function deviceAddress(peer: string, forwardedFor: readonly string[] = []): string {
  const named = forwardedFor.join().split(',').at(-1)?.trim() ?? ''
  return loopback.test(peer) && isIP(named) ? named : peer
}
