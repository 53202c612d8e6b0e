import { hash, verify } from '@node-rs/argon2'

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
