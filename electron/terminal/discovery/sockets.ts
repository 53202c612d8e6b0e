import { randomUUID } from 'node:crypto'
import { createSocket, type RemoteInfo } from 'node:dgram'
import { broadcastAddresses, discoveryPort } from '../../platform/broadcast'
import type { Log } from '../../platform/logging/log'
import { type Challenge, challenge, type Heard, parsed, unpackStatement } from './messages'

/** A response counts only if it answers one of this many latest challenges, so a recording is of no use. */
const noncesKept = 5
/** Limits the work and traffic that one address can cause. */
const responsesPerSecond = 50

/** With `TICKETCD_DISCOVERY=off`, a till opens no UDP socket, and neither notices a second cluster nor is noticed. */
export const isDiscoveryOn = (): boolean => process.env.TICKETCD_DISCOVERY !== 'off'

function openSocket(port: number, log: Log, onPacket: (text: string, from: RemoteInfo) => void) {
  let socket = isDiscoveryOn() ? createSocket({ type: 'udp4', reuseAddr: port !== 0 }) : undefined
  socket
    ?.on('error', err => log.warn({ 'event.action': 'discovery-failed', err }, 'cannot look for other tills'))
    .on('message', (bytes, from) => onPacket(bytes.toString(), from))
    .bind(port, () => socket?.setBroadcast(true))
    .unref()
  return {
    // Sending fails while the network is down, and the next challenge follows within a second.
    send: (text: string, to: number, address: string) => socket?.send(text, to, address, () => {}),
    close() {
      socket?.close()
      socket = undefined
    },
  }
}

/** Broadcasts challenges. Responses arrive on a port of their own, because several processes share the discovery port. */
export function openChallenger(log: Log, onHeard: (heard: Heard) => void) {
  let nonces: string[] = []
  const socket = openSocket(0, log, (text, { address }) => {
    const said = unpackStatement(text)
    if (said && nonces.includes(said.nonce)) onHeard({ ...said, address })
  })
  return {
    challenge(whom: Omit<Challenge, 'nonce'>): void {
      const nonce = randomUUID()
      nonces = [nonce, ...nonces].slice(0, noncesKept)
      for (const address of broadcastAddresses())
        socket.send(JSON.stringify({ nonce, ...whom }), discoveryPort, address)
    },
    isOwn: ({ nonce }: Challenge) => nonces.includes(nonce),
    close: socket.close,
  }
}

/** @param respond returns the packet to send back, if any */
export function openResponder(log: Log, respond: (asked: Challenge) => Promise<string | undefined>) {
  const counts = new Map<string, number>()
  const counting = setInterval(() => counts.clear(), 1_000).unref()
  const socket = openSocket(discoveryPort, log, async (text, { address, port }) => {
    const asked = parsed(challenge, text)
    const count = counts.get(address) ?? 0
    if (!asked || port === 0 || count >= responsesPerSecond) return
    counts.set(address, count + 1)
    const packet = await respond(asked).catch((err: unknown) =>
      log.debug({ 'event.action': 'challenge-unanswered', err }, 'could not respond to another till'),
    )
    if (packet) socket.send(packet, port, address)
  })
  return {
    close() {
      clearInterval(counting)
      socket.close()
    },
  }
}
