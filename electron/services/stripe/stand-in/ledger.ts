import { randomUUID } from 'node:crypto'
import { apiVersion } from '#shared/stripe/stripe'
import { type Answer, ApiError } from './answers'
import type {
  Charge,
  Dispute,
  Event,
  Intent,
  Link,
  Location,
  Offer,
  Reader,
  ReaderState,
  Refund,
  Session,
} from './objects'

export const daySeconds = 86_400

/** Everything that one account has in one mode. Each table is in order of creation. */
export const emptyLedger = (account: string, livemode: boolean) => ({
  account,
  livemode,
  intents: new Map<string, Intent>(),
  charges: new Map<string, Charge>(),
  refunds: new Map<string, Refund>(),
  disputes: new Map<string, Dispute>(),
  links: new Map<string, Link>(),
  sessions: new Map<string, Session>(),
  locations: new Map<string, Location>(),
  readers: new Map<string, Reader>(),
  events: new Map<string, Event>(),
  /** By the ID of a link, a session or a session's PaymentIntent. */
  offers: new Map<string, Offer>(),
  readerStates: new Map<string, ReaderState>(),
  /** When each open session and authorisation runs out. */
  deadlines: new Map<string, number>(),
  /** By idempotency key. */
  answers: new Map<string, { created: number; request: string; answer: Answer }>(),
})

export type Ledger = ReturnType<typeof emptyLedger>

/** A ledger at one moment, with the settings of the stand-in. */
export interface Context extends Ledger {
  /** In seconds, like all of Stripe's times. */
  now: number
  url: string
  country: string
  currency: string
  holdsRefunds: boolean
  onEvent(): void
}

export const newId = (prefix: string): string => `${prefix}_${randomUUID().replaceAll('-', '')}`

/** The fields that every new object starts with. */
export const stamp = ({ now, livemode }: Context, prefix: string) => ({
  id: newId(prefix),
  created: now,
  livemode,
})

export function add<T extends { id: string }>(table: Map<string, T>, object: NoInfer<T>): T {
  table.set(object.id, object)
  return object
}

/** @throws ApiError `resource_missing`, with status 400 if a parameter named the object and 404 if the path did */
export function find<T>(table: Map<string, T>, id: string, param?: string): T {
  const found = table.get(id)
  if (found) return found
  throw new ApiError(`No such object: '${id}'`, {
    code: 'resource_missing',
    status: param ? 400 : 404,
    param: param ?? 'id',
  })
}

export function emit(context: Context, type: Event['type'], object: object): void {
  const data = { object: structuredClone(object) }
  add(context.events, { ...stamp(context, 'evt'), object: 'event', api_version: apiVersion, type, data })
  context.onEvent()
}

export function forgetBefore(table: Map<string, { created: number }>, time: number): void {
  for (const [id, { created }] of table) {
    if (created >= time) return
    table.delete(id)
  }
}
