import { createPrivateKey, X509Certificate } from 'node:crypto'

/** Why a string is not a usable certificate or key. */
export type PemProblem = 'not-a-certificate' | 'not-a-key' | 'key-has-passphrase' | 'not-its-key'

/** @param pem one or more certificates, as in a CA bundle */
export function certificateProblem(pem: string): PemProblem | undefined {
  return parsed(() => new X509Certificate(pem)) ? undefined : 'not-a-certificate'
}

/** @param certificate the certificate that the key must match (the first, if there are several) */
export function keyProblem(pem: string, certificate: string | undefined): PemProblem | undefined {
  if (/^-----BEGIN ENCRYPTED PRIVATE KEY-----|^Proc-Type: 4,ENCRYPTED/m.test(pem)) return 'key-has-passphrase'
  const key = parsed(() => createPrivateKey(pem))
  if (!key) return 'not-a-key'
  const own = certificate === undefined ? undefined : parsed(() => new X509Certificate(certificate))
  return own && !own.checkPrivateKey(key) ? 'not-its-key' : undefined
}

function parsed<T>(parse: () => T): T | undefined {
  try {
    return parse()
  } catch {
    // Node's error comes from OpenSSL and would not help a user.
    return undefined
  }
}
