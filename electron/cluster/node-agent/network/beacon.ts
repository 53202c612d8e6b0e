import { createSocket } from 'node:dgram'
import { broadcastAddresses, discoveryPort } from '../../../platform/broadcast'
import type { Log } from '../../../platform/logging/log'

const beacon = /^ticketcd ([\da-f]{64}) ([\w-]{36})$/

/** Announces this computer on the local network. A beacon from another computer is treated only as an address to try. */
export function openBeacon(
  identity: { id: string; runId: string; log: Log },
  onHeard: (id: string, address: string) => void,
) {
  const socket = createSocket({ type: 'udp4', reuseAddr: true })
  let isOpen = false
  socket.on('error', err =>
    identity.log.warn({ 'event.action': 'beacon-failed', err }, 'cannot discover computers by broadcast'),
  )
  socket.on('message', (bytes, { address }) => {
    const [, id, runId] = beacon.exec(bytes.toString()) ?? []
    if (id && runId !== identity.runId) onHeard(id, address)
  })
  socket.bind(discoveryPort, () => {
    socket.setBroadcast(true)
    isOpen = true
  })
  return function send(): void {
    if (!isOpen) return
    // Ignore send errors while the network is down. The next beacon follows in a second.
    for (const address of broadcastAddresses())
      socket.send(`ticketcd ${identity.id} ${identity.runId}`, discoveryPort, address, () => {})
  }
}
