import { timingSafeEqual } from 'node:crypto'
import { once } from 'node:events'
import type { IncomingMessage } from 'node:http'
import { createServer } from 'node:https'
import { z } from 'zod'
import { id } from '#shared/base/ids'
import type { KeyPair } from '../certificates'
import { bodyOf } from './body'
import { handshakeTimeout, keepConnections } from './connections'
import { whereabouts } from './inviter'

/** The request sent by an invited till. */
const request = z.strictObject({
  secret: z.string().max(100),
  /** In PEM format. The private key never leaves the till. */
  publicKey: z.string().max(2_000),
  /** The name by which the cluster knows the till's computer and data folder. */
  folder: z.string().max(1_000),
  /** The data folder's unique id, which is needed because two computers can have the same name. */
  folderId: id,
})
export type ArrivalRequest = z.infer<typeof request>

/** What the till needs to connect to the cluster, besides its private key. */
export const arrivalAnswer = whereabouts.extend({
  authority: z.string(),
  certificate: z.string(),
  namespace: z.string(),
})
export type ArrivalAnswer = z.infer<typeof arrivalAnswer>

export interface ArrivalOptions {
  /** An IP address of this computer. */
  address: string
  port: number
  /** This computer's certificate, followed by the certificate of its authority. */
  certificate: KeyPair
  secret: string
  /** Returns undefined if the invitation has already ended. */
  admit(till: Omit<ArrivalRequest, 'secret'>): Promise<ArrivalAnswer | undefined>
  /** Called when the invitation ends. */
  onEnd(how: ArrivalEnd): void
}

/** `guessed` means that too many requests had the wrong secret. */
export type ArrivalEnd = 'joined' | 'over' | 'guessed'

const wrongSecrets = 5

/**
 * Waits for a single till to present the secret.
 * @returns a function that stops waiting
 * @throws if this computer does not currently have `address`, or the port is in use
 */
export async function openArrival(options: ArrivalOptions): Promise<() => Promise<void>> {
  const { address, port, certificate, secret, admit, onEnd } = options
  let triesLeft = wrongSecrets
  let isUsed = false

  const answer = async (
    message: IncomingMessage,
  ): Promise<{ admitted?: ArrivalAnswer | undefined; end?: ArrivalEnd }> => {
    const said = request.safeParse(await bodyOf(message))
    if (!said.success || isUsed || triesLeft === 0) return {}
    const { secret: tried, ...till } = said.data
    if (!isSame(tried, secret)) {
      triesLeft -= 1
      return triesLeft === 0 ? { end: 'guessed' } : {}
    }
    isUsed = true
    try {
      const admitted = await admit(till)
      return { admitted, end: admitted ? 'joined' : 'over' }
    } catch (error) {
      // Admission can fail, for example because of an invalid key. Let a till that has the secret try again.
      isUsed = false
      throw error
    }
  }

  const { certificate: cert, key } = certificate
  const server = createServer({ cert, key, minVersion: 'TLSv1.3', handshakeTimeout }, (message, response) => {
    answer(message).then(
      ({ admitted, end }) => {
        // Wait until the answer is sent: ending the invitation closes its connections.
        if (end) response.once('close', () => onEnd(end))
        response.writeHead(admitted ? 200 : 403, { 'content-type': 'application/json', connection: 'close' })
        response.end(JSON.stringify(admitted ?? {}))
      },
      () => response.writeHead(400, { connection: 'close' }).end(),
    )
  })
  server.requestTimeout = 10_000
  const { close } = keepConnections(server)
  await once(server.listen({ port, host: address, exclusive: true }), 'listening')
  return close
}

function isSame(one: string, other: string): boolean {
  const [a, b] = [Buffer.from(one), Buffer.from(other)]
  return a.length === b.length && timingSafeEqual(a, b)
}
