import { createHash, createHmac, randomBytes, timingSafeEqual } from 'node:crypto'
import type { IncomingHttpHeaders } from 'node:http'
import { hostProof } from '#shared/base/host-proof'

/** Why a request was denied. The reason goes into the log, never into the response. */
export type Denial = 'wrong-host' | 'wrong-origin' | 'wrong-token'

/** A browser host admits only pages that it served itself and that have its token. */
export interface WebAccessGuard {
  /** Checks a request for a file. It needs no token, because the page's files hold no secret. */
  toFiles(headers: IncomingHttpHeaders): Denial | undefined
  /** Checks a request for a WebSocket, which has all the permissions of the signed-in user. */
  toSocket(headers: IncomingHttpHeaders, token: string | null): Denial | undefined
  /** Responds to a page's challenge with proof that this host has the token. The proof does not reveal the token. */
  proofFor(headers: IncomingHttpHeaders): string | undefined
}

/** 256 random bits. */
export const newToken = () => randomBytes(32).toString('base64url')

/** @param port the host's port, which distinguishes its pages from those of other programs on this computer */
export function accessOn(port: number, token: string): WebAccessGuard {
  const hosts = new Set([`127.0.0.1:${port}`, `localhost:${port}`])
  // Prevents DNS rebinding. A request to an external name that resolves to this computer carries that name in its Host
  // header.
  const ourHost = ({ host }: IncomingHttpHeaders) => host !== undefined && hosts.has(host)
  const ourOrigin = ({ host, origin }: IncomingHttpHeaders) => origin === `http://${host}`
  return {
    toFiles(headers) {
      if (!ourHost(headers)) return 'wrong-host'
      return headers.origin === undefined || ourOrigin(headers) ? undefined : 'wrong-origin'
    },
    toSocket(headers, given) {
      if (!ourHost(headers)) return 'wrong-host'
      if (!ourOrigin(headers)) return 'wrong-origin'
      return given !== null && sameText(given, token) ? undefined : 'wrong-token'
    },
    proofFor({ host = '', [hostProof.challengeHeader]: challenge }) {
      if (typeof challenge !== 'string') return undefined
      return createHmac('sha256', token).update(hostProof.text(host, challenge)).digest('hex')
    },
  }
}

/** Compares in constant time, revealing neither the strings' lengths nor where they differ. */
function sameText(left: string, right: string): boolean {
  const digest = (text: string) => createHash('sha256').update(text).digest()
  return timingSafeEqual(digest(left), digest(right))
}
