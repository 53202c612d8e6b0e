import { generateKeyPairSync } from 'node:crypto'

/** Generates this till's key pair, as PEM. The private key never leaves the till; the public key gets certified. */
export function newKeys(): { publicKey: string; key: string } {
  const { publicKey, privateKey } = generateKeyPairSync('ec', {
    namedCurve: 'P-256',
    publicKeyEncoding: { type: 'spki', format: 'pem' },
    privateKeyEncoding: { type: 'pkcs8', format: 'pem' },
  })
  return { publicKey, key: privateKey }
}
