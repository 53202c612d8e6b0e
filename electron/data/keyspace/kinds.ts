import { mailCode, unconfirmed } from './accounts'
import type { Aggregate, DecodeProblem } from './aggregate'
import { apiCall, apiSession } from './api'
import { pickup } from './audience'
import { picture } from './branding'
import { rung } from './cancelling'
import { config } from './config'
import { declaration, giftAidClaim } from './donors'
import { doorQuestion, entry, reentry } from './door'
import { alone, cardDay, closing, drawer, movement, series, settlement } from './drawers'
import { agencyList, importRun, listImport, oldCode } from './imports'
import { basket, claim, gift, ledger, lent, order, voucher } from './inventory'
import { logAnswer, logQuestion } from './logs'
import { mail, outbox } from './mail'
import { closedMonth } from './months'
import { circular, inbox, notification, told } from './notifications'
import { blank, pack } from './packs'
import { paymentAlert, paymentRequest, queuedRefund, refundBatch } from './payments'
import { email, favourite, keptInvoice, purchase, user } from './people'
import { envelope } from './pick-ups'
import { conflict, era, handed, recovered, stamp } from './recovery'
import { packages } from './seasons'
import { signature, signer } from './signing'
import { audit, lost, presence, proof, shown, step, task, terminal } from './terminals'
import { area, event, hall, plan, planText, section, ticketType, venue } from './venue'
import { bypass, wish } from './waiting'

/** All kinds of key. Nothing else is written under the namespace. */
export const keyspace = {
  user,
  email,
  unconfirmed,
  mailCode,
  venue,
  section,
  hall,
  plan,
  planText,
  picture,
  event,
  area,
  ticketType,
  claim,
  lent,
  basket,
  order,
  purchase,
  keptInvoice,
  declaration,
  giftAidClaim,
  paymentRequest,
  queuedRefund,
  paymentAlert,
  refundBatch,
  pickup,
  envelope,
  rung,
  pack,
  blank,
  voucher,
  gift,
  favourite,
  wish,
  package: packages,
  bypass,
  notification,
  inbox,
  told,
  circular,
  mail,
  outbox,
  ledger,
  drawer,
  movement,
  closing,
  series,
  settlement,
  closedMonth,
  cardDay,
  alone,
  signer,
  signature,
  entry,
  reentry,
  doorQuestion,
  terminal,
  presence,
  task,
  proof,
  shown,
  logQuestion,
  logAnswer,
  audit,
  lost,
  era,
  handed,
  recovered,
  conflict,
  stamp,
  step,
  importRun,
  listImport,
  oldCode,
  agencyList,
  apiCall,
  apiSession,
  config,
}

/** The end of the range of all keys under `prefix`, which ends in a colon. */
export function prefixEnd(prefix: string): string {
  // ';' is the character after ':'.
  return `${prefix.slice(0, -1)};`
}

/** The default prefix for this application's keys. */
export const defaultNamespace = 'ticketcd/'

const byName = new Map<string, Aggregate>()
for (const kind of Object.values(keyspace))
  if ('name' in kind) byName.set(kind.name, kind as unknown as Aggregate)
const settingByKey = new Map<string, Aggregate>()
for (const kind of Object.values(config)) settingByKey.set(kind.key(), kind as unknown as Aggregate)

/** Every kind, with each setting as its own kind. Other lists of kinds are derived from this one by `traits`. */
export const allKinds: readonly Aggregate[] = [...byName.values(), ...settingByKey.values()]

/** The common prefix of all keys of a kind. For a setting, this is its only key. */
export const rangeOf = (kind: Aggregate): string => (kind.name === 'config' ? kind.key() : kind.prefix())

/** The kind of `key`; undefined if this application writes no such key. */
export function kindOf(key: string): Aggregate | undefined {
  return kindAndParts(key)?.kind
}

/** Like `kindOf`, but also returns the parts of the key. */
export function kindAndParts(key: string): { kind: Aggregate; parts: string[] } | undefined {
  const name = key.slice(0, key.indexOf(':'))
  const kind = name === 'config' ? settingByKey.get(key) : byName.get(name)
  const parts = kind?.parts(key)
  return kind && parts && { kind, parts }
}

/**
 * Whether a value of an unknown kind names the release that introduced it. Such a value can only come from a later
 * release, so the key is legitimate.
 */
export const isOfLaterKind = (text: string): boolean => /^\{"v":\d+,"since":"\d+\.\d+\.\d+"/.test(text)

/** The problem with a stored value, or undefined if the value is valid for its kind. */
export function problemWith(
  key: string,
  text: string,
): { problem: DecodeProblem; detail: string } | undefined {
  const kind = kindOf(key)
  if (!kind) return { problem: 'unknown-key', detail: 'no kind of key has this name' }
  const decoded = kind.decode(text)
  return decoded.ok ? undefined : { problem: decoded.problem, detail: decoded.detail }
}
