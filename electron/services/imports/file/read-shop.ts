import { z } from 'zod'
import { mailAddress, withPlainDomain } from '#shared/base/mail-address'
import { ticketTypesAtMost } from '#shared/events/event'
import { doubtIn, type SlashOrder, slashOrderIn } from './dates'
import { eventIdOf, typeIdOf, usernameOf } from './ids'
import type { ShopFileLine } from './lines'
import { type ShopLookup, salesOf } from './sales'
import { kindOfKey, type Locale, type ShopRecordKind, type ShopRecordValue, shapesIn } from './shapes'
import {
  type AskShopQuestion,
  askingInto,
  type ImportedShop,
  type ShopEvent,
  type ShopFilePosition,
  type ShopImportQuestion,
  type ShopUser,
} from './shop'

type ShopFileRecord<K extends ShopRecordKind> = {
  where: ShopFilePosition
  parts: string[]
  value: ShopRecordValue<K>
}
type All = <K extends ShopRecordKind>(kind: K) => ShopFileRecord<K>[]

const leftOut = 'The line is left out.'

/** Validates each line on its own, then against the others. */
export function readShop(lines: readonly ShopFileLine[], locale: Locale): ImportedShop {
  const questions: ShopImportQuestion[] = []
  const ask = askingInto(questions)
  const { all, unreadFields } = byKind(lines, locale, ask)
  const users = usersOf(all('user'), ask)
  const events = eventsOf(all, ask)
  const known: ShopLookup = (where, oldName, oldId) => {
    const [user, event] = [users.get(oldName), events.get(oldId)]
    if (!user) ask(where, 'unknown-user', `There is no user "${oldName}". ${leftOut}`)
    else if (!event) ask(where, 'unknown-event', `There is no event "${oldId}". It is left out.`)
    return user && event && { user, event }
  }
  const listed = (kind: keyof ImportedShop['lists']) => all(kind).flatMap(({ value }) => value)
  return {
    users: [...users.values()],
    events: [...events.values()],
    sales: salesOf(all('purchase'), [...events.values()], known, ask),
    favourites: all('favourite').flatMap(({ where, parts: [oldName = ''], value }) =>
      [...new Set(value)].flatMap(oldId => known(where, oldName, oldId) ?? []),
    ),
    notifications: all('notification').flatMap(({ where, parts: [oldName = '', oldId = ''], value }) => {
      const both = known(where, oldName, oldId)
      return both ? [{ ...both, ...value }] : []
    }),
    lists: {
      eventTypes: listed('eventTypes'),
      locations: listed('locations'),
      ticketTypes: listed('ticketTypes'),
    },
    questions,
    unreadFields,
  }
}

/** Asks the user once if neither the flags nor the file show whether the day or the month comes first. */
function slashOrderOf(lines: readonly ShopFileLine[], { dates }: Locale, ask: AskShopQuestion): SlashOrder {
  const order = dates === 'day-first' || dates === 'month-first' ? dates : slashOrderIn(JSON.stringify(lines))
  if (order) return order
  for (const line of lines) {
    // The question quotes the date, and a password can look like a date.
    const doubt = /^(event|purchase):/.test(line.key) && doubtIn(JSON.stringify(line))
    if (!doubt) continue
    ask(line, 'date-order', doubt)
    break
  }
  return 'day'
}

/** The names of the fields, at any depth, that are in `given` but not in `read`. */
function droppedFields(given: unknown, read: unknown): string[] {
  if (!(given instanceof Object && read instanceof Object) || given === read) return []
  return Object.entries(given).flatMap(([name, value]) =>
    Object.hasOwn(read, name) ? droppedFields(value, Reflect.get(read, name)) : name,
  )
}

function byKind(
  lines: readonly ShopFileLine[],
  locale: Locale,
  ask: AskShopQuestion,
): { all: All; unreadFields: string[] } {
  const shapes = shapesIn(locale, slashOrderOf(lines, locale, ask))
  const unread = new Set<string>()
  const read = new Map(Object.keys(shapes).map(kind => [kind, [] as ShopFileRecord<ShopRecordKind>[]]))
  for (const { value, isReplaced, ...where } of lines) {
    const { kind, parts = [] } = kindOfKey(where.key) ?? {}
    if (!kind) ask(where, 'unknown-key', `TickETCD has no such key. ${leftOut}`)
    else if (isReplaced) ask(where, 'twice', `The key comes again further down. ${leftOut}`)
    else {
      const { data, error } = shapes[kind].safeParse(value)
      const [issue] = error?.issues ?? []
      const what = issue?.path.length ? `"${z.core.toDotPath(issue.path)}"` : 'The value'
      if (issue) ask(where, 'unreadable', `${what} ${issue.message}. ${leftOut}`)
      else read.get(kind)?.push({ where, parts, value: data })
      for (const name of droppedFields(value, data)) unread.add(name)
    }
  }
  return {
    all: <K extends ShopRecordKind>(kind: K) => read.get(kind) as ShopFileRecord<K>[],
    unreadFields: [...unread],
  }
}

export const withoutAddress = 'The person comes in without an address, and cannot sign in.'

/** The users, keyed by their name in TickETCD. */
function usersOf(read: readonly ShopFileRecord<'user'>[], ask: AskShopQuestion): Map<string, ShopUser> {
  const owners = new Map<string, ShopFilePosition>()
  const usable = (email: string, where: ShopFilePosition) => {
    const owner = owners.get(email.toLowerCase())
    if (owner) return ask(where, 'address', `${owner.key} has the same address. ${withoutAddress}`)
    if (!mailAddress.safeParse(email).success)
      return ask(where, 'address', `"email" is not an email address. ${withoutAddress}`)
    owners.set(email.toLowerCase(), where)
    return email
  }
  return new Map(
    read.map(({ where, parts: [oldName = ''], value }) => {
      const username = usernameOf(oldName, value.email ?? '')
      const email = (value.email && usable(withPlainDomain(value.email.trim()), where)) || undefined
      return [oldName, { ...value, where, oldName, username, email }]
    }),
  )
}

/** The events with their ticket types, keyed by their id in TickETCD. */
function eventsOf(all: All, ask: AskShopQuestion): Map<string, ShopEvent> {
  const events = new Map<string, ShopEvent>()
  for (const {
    where,
    parts: [oldId = ''],
    value,
  } of all('event'))
    events.set(oldId, { ...value, where, oldId, eventId: eventIdOf(oldId), offers: new Map() })
  for (const {
    where,
    parts: [oldId = '', name = ''],
    value,
  } of all('ticket')) {
    const offers = events.get(oldId)?.offers
    if (!offers) ask(where, 'unknown-event', `There is no event "${oldId}". ${leftOut}`)
    else if (offers.size === ticketTypesAtMost)
      ask(where, 'unreadable', `An event has at most ${ticketTypesAtMost} ticket types. ${leftOut}`)
    else offers.set(name, { ...value, where, name, type: typeIdOf(name), sold: 0 })
  }
  return events
}
