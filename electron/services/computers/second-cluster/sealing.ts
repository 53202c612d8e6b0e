import {
  createCipheriv,
  createDecipheriv,
  createHash,
  createPublicKey,
  diffieHellman,
  generateKeyPairSync,
  randomBytes,
} from 'node:crypto'
import { publicHalfOf } from '../../../terminal/discovery/messages'

/** An X25519 key pair, with which two tills exchange a text that nobody else on the network can read. */
export function newExchangeKey() {
  const { privateKey } = generateKeyPairSync('x25519')
  function sharedWith(x: string): Buffer {
    const publicKey = createPublicKey({ key: { kty: 'OKP', crv: 'X25519', x }, format: 'jwk' })
    return createHash('sha256').update(diffieHellman({ privateKey, publicKey })).digest()
  }
  return {
    publicKey: publicHalfOf(privateKey),
    seal(text: string, to: string): string {
      const iv = randomBytes(12)
      const cipher = createCipheriv('aes-256-gcm', sharedWith(to), iv)
      const sealed = Buffer.concat([cipher.update(text), cipher.final()])
      return Buffer.concat([iv, cipher.getAuthTag(), sealed]).toString('base64url')
    },
    /** @returns undefined if the text was sealed for another till */
    open(sealed: string, from: string): string | undefined {
      const bytes = Buffer.from(sealed, 'base64url')
      try {
        const cipher = createDecipheriv('aes-256-gcm', sharedWith(from), bytes.subarray(0, 12))
        cipher.setAuthTag(bytes.subarray(12, 28))
        return Buffer.concat([cipher.update(bytes.subarray(28)), cipher.final()]).toString()
      } catch {
        return undefined
      }
    },
  }
}
