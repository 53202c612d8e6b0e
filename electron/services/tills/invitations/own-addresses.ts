import { isIPv4 } from 'node:net'
import { hostname, networkInterfaces } from 'node:os'
import type { InviterLocation } from '../../../cluster/etcd/gateway/inviter'

/** The addresses at which other computers can reach this one. Self-assigned (link-local) addresses are of no use. */
export function ownAddresses(): string[] {
  return Object.values(networkInterfaces())
    .flatMap(addresses => addresses ?? [])
    .filter(({ internal, address }) => !internal && isIPv4(address) && !address.startsWith('169.254.'))
    .map(({ address }) => address)
}

/** Whether the address currently belongs to this computer. All of 127.0.0.0/8 does, though the interfaces list only one. */
export const isOwnAddress = (address: string): boolean =>
  address.startsWith('127.') || ownAddresses().includes(address)

/** This computer's address on the same network as `other`. Falls back to its first address, or to loopback if it has none. */
export function addressNear(other: string | undefined): string {
  const own = other?.startsWith('127.') ? [] : ownAddresses()
  const network = other?.replace(/\d+$/, '')
  return own.find(address => network && address.startsWith(network)) ?? own[0] ?? '127.0.0.1'
}

/** This computer's host names, which other computers may be able to resolve via a router, the system or multicast DNS. */
function ownNames(): string[] {
  const name = hostname()
  return [...new Set([name, `${name.split('.')[0]}.local`])]
}

/**
 * The endpoints and host names that an invited till gets.
 * @param address the address at which the till reached this computer
 * @param ports the ports that lead to the nodes
 */
export const whereabouts = (address: string, ports: readonly number[]): InviterLocation => ({
  endpoints: ports.map(port => `https://${address}:${port}`),
  hosts: [...new Set([address, ...ownAddresses(), ...ownNames()])],
})
