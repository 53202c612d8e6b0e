import { isIP, SocketAddress } from 'node:net'

const loopback = /^(::1|(::ffff:)?127(\.\d+){3})$/

/**
 * The address used to rate-limit a customer's device. Only a proxy on this computer is allowed to supply the address.
 * Only the entry added by that proxy is trusted, because a client can forge the earlier entries.
 * @param peer the remote address of the connection
 * @param forwardedFor the request's `X-Forwarded-For` headers
 */
export function deviceAddress(peer: string, forwardedFor: readonly string[] = []): string {
  const named = forwardedFor.join().split(',').at(-1)?.trim() ?? ''
  return loopback.test(peer) && isIP(named) ? subscriberOf(named) : peer
}

/** An IPv6 subscriber has a whole /64 network to choose addresses from, so the network counts as one address. */
function subscriberOf(named: string): string {
  const family = isIP(named) === 4 ? 'ipv4' : 'ipv6'
  const { address } = new SocketAddress({ address: named.replace(/%.*/, ''), family })
  if (address.includes('.')) return address.slice(address.lastIndexOf(':') + 1)
  const [before = [], after = []] = address.split('::').map(part => part.split(':').filter(Boolean))
  const groups = [...before, ...Array(8 - before.length - after.length).fill('0'), ...after]
  return `${groups.slice(0, 4).join(':')}::/64`
}
