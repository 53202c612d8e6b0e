import { createHash, createPublicKey, type KeyObject, sign, verify } from 'node:crypto'
import { z } from 'zod'

const short = z.string().max(100)

/** A till's broadcast. It is only a request for signed responses, so nothing in it is trusted. */
export const challenge = z.object({
  nonce: short,
  /** Only this venue's tills respond. A till that is starting does not know its venue yet. */
  venue: short.optional(),
  /** This cluster's tills need not respond. */
  except: short.optional(),
})
export type Challenge = z.infer<typeof challenge>

/** A signature by the key that is derived from a user's password. */
const userSignature = z.object({ userKey: short, signature: short })
export type UserSignature = z.infer<typeof userSignature>

/** An admin's decision between two clusters. */
const choice = userSignature.extend({
  keep: short,
  drop: short,
  /** A later round replaces an earlier one. */
  round: z.number().int().min(1).max(1e6),
  /** The tills that were running at the time, by `markOf` their `exchangeKey`. No other till adopts the choice. */
  among: z.array(short),
})
export type Choice = z.infer<typeof choice>

/** What a till says about itself and its cluster in response to a challenge. */
const statement = z.object({
  nonce: short,
  venue: short,
  cluster: short,
  terminalId: short,
  host: z.string().max(255),
  isSelling: z.boolean(),
  /** The public half of the till's ticket key, which signs the statement. */
  key: short,
  /** Users' signatures of `key`. */
  vouches: z.array(userSignature).max(10),
  /** The X25519 key for which invitations are sealed. It changes after each encounter with a second cluster. */
  exchangeKey: short,
  choice: choice.optional(),
  /** An invitation code that only one till of the other cluster can read. */
  invitation: z.string().max(300).optional(),
})
export type Statement = z.infer<typeof statement>

/** A statement with a valid signature. Whether its key is trusted is a separate question. */
export interface Heard extends Statement {
  address: string
}

/** A short hash. A venue's id is only ever sent in this form. */
export const markOf = (text: string): string =>
  createHash('sha256').update(text).digest('base64url').slice(0, 16)

/** The purpose is signed too, so that a signature is of no use for anything else, such as a ticket. */
type Purpose = 'statement' | 'vouch' | 'choice'
const signedAs = (purpose: Purpose, text: string) => Buffer.from(`ticketcd ${purpose}\n${text}`)

export const publicHalfOf = (key: KeyObject): string => createPublicKey(key).export({ format: 'jwk' }).x ?? ''

export const signatureOf = (purpose: Purpose, text: string, key: KeyObject): string =>
  sign(null, signedAs(purpose, text), key).toString('base64url')

export function isSigned(purpose: Purpose, text: string, publicKey: string, signature: string): boolean {
  try {
    const key = createPublicKey({ key: { kty: 'OKP', crv: 'Ed25519', x: publicKey }, format: 'jwk' })
    return verify(null, signedAs(purpose, text), key, Buffer.from(signature, 'base64url'))
  } catch {
    return false
  }
}

/** @returns undefined for anything else that arrives on the port, such as a node agent's beacon */
export function parsed<T>(schema: z.ZodType<T>, text: string): T | undefined {
  try {
    return schema.parse(JSON.parse(text))
  } catch {
    return undefined
  }
}

export function packStatement(said: Omit<Statement, 'key'>, key: KeyObject): string {
  const text = JSON.stringify({ ...said, key: publicHalfOf(key) })
  return `${signatureOf('statement', text, key)}\n${text}`
}

/** @returns undefined unless the statement is signed with the key that it names */
export function unpackStatement(packet: string): Statement | undefined {
  const [signature = '', text = ''] = packet.split('\n')
  const said = parsed(statement, text)
  return said && isSigned('statement', text, said.key, signature) ? said : undefined
}
