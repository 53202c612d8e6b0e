import { networkInterfaces } from 'node:os'

/** The UDP port on which tills and node agents look for each other. */
export const discoveryPort = 23_790

/** The broadcast address of each network that this computer is on. */
export const broadcastAddresses = (): string[] =>
  Object.values(networkInterfaces())
    .flatMap(addresses => addresses ?? [])
    .filter(({ internal, family }) => !internal && family === 'IPv4')
    .map(({ address, netmask }) => {
      const mask = netmask.split('.').map(Number)
      return address
        .split('.')
        .map((part, at) => Number(part) | (255 - (mask[at] ?? 0)))
        .join('.')
    })
