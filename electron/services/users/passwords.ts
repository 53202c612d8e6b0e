import { createHash, createPrivateKey, type KeyObject } from 'node:crypto'
import { hash, hashRaw, verify } from '@node-rs/argon2'

/**
 * argon2id with 19 MiB, two passes, one lane: OWASP's minimum for interactive sign-in ("Password Storage Cheat Sheet").
 * About 30 ms on a till. Each hash includes its parameters, so they can be raised later.
 */
const parameters = { memoryCost: 19_456, timeCost: 2, parallelism: 1 }

/** @param salt 16 bytes, for generated data that must be reproducible; random by default. */
export function hashPassword(password: string, salt?: Uint8Array): Promise<string> {
  return hash(password.normalize('NFC'), { ...parameters, ...(salt && { salt }) })
}

/** About 30 times cheaper, for imports with thousands of passwords. These hashes are replaced at the first sign-in. */
const quick = { memoryCost: 2_048, timeCost: 1, parallelism: 1 }

export const hashQuickly = (password: string): Promise<string> => hash(password.normalize('NFC'), quick)

export const isQuickHash = (passwordHash = ''): boolean =>
  passwordHash.includes(`$m=${quick.memoryCost},t=${quick.timeCost},`)

let nobody: Promise<string> | undefined

/** Whether the password is correct. An unknown user takes just as long, so that timing does not reveal who exists. */
export async function passwordFits(passwordHash: string | undefined, password: string): Promise<boolean> {
  nobody ??= hashPassword('nobody has this password')
  if (isQuickHash(passwordHash)) await verify(await nobody, password)
  const fits = await verify(passwordHash ?? (await nobody), password.normalize('NFC'))
  return fits && passwordHash !== undefined
}

/** The PKCS #8 header of an Ed25519 private key, which its 32 bytes follow. */
const ed25519Header = Buffer.from('302e020100300506032b657004220420', 'hex')

/**
 * A signing key that can be derived only from the password. The stored hash salts it, so its public half and its
 * signatures are of no use for guessing the password to anyone who does not have the hash already.
 */
export async function signingKeyOf(password: string, passwordHash: string): Promise<KeyObject> {
  const salt = createHash('sha256').update(`signing key ${passwordHash}`).digest()
  // These parameters can never change, because every release must derive the same key.
  const fixed = { memoryCost: 19_456, timeCost: 2, parallelism: 1, outputLen: 32 }
  const seed = await hashRaw(password.normalize('NFC'), { ...fixed, salt })
  return createPrivateKey({ key: Buffer.concat([ed25519Header, seed]), format: 'der', type: 'pkcs8' })
}
