import { isIP } from 'node:net'

const loopback = /^(::1|(::ffff:)?127(\.\d+){3})$/

/**
 * The address by which limits count a guest's device. Only a proxy on this computer may name it, and only the entry
 * that the proxy added counts: a guest can write the earlier ones.
 * @param peer the other end of the connection
 * @param forwardedFor the request's headers `X-Forwarded-For`
 */
export function deviceAddress(peer: string, forwardedFor: readonly string[] = []): string {
  const named = forwardedFor.join().split(',').at(-1)?.trim() ?? ''
  return loopback.test(peer) && isIP(named) ? named : peer
}
