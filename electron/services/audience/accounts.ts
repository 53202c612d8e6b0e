import type { CustomerProfile } from '#shared/audience/contract'
import { newId } from '#shared/base/ids'
import { readableAddress } from '#shared/base/readable-address'
import { Refusal } from '#shared/contract/refusals'
import type { Input } from '#shared/contract/service'
import type { Profile } from '#shared/customers/profile'
import type { PersonExport } from '#shared/customers/records-contract'
import { feesByName } from '#shared/orders/fees'
import type { Order } from '#shared/orders/order'
import { audienceRulesOf } from '../../data/replica'
import { languageOf } from '../notifications'
import { askAtCounter, isPlainReservation, letGo } from './orders'
import type { KioskDependencies } from './parts'
import { requireListed } from './programme'
import { createPurchases } from './purchases'
import { phoneIdleMs, type Visit } from './visit'

const only = <From, Field extends keyof From>(from: From, ...fields: Field[]) =>
  Object.fromEntries(fields.map(field => [field, from[field]]))

const amounts = (all: Order['fees']) => all.map(one => only(one, 'name', 'amountMinor'))

/** Lists the visible fields explicitly, so that fields added by later releases stay hidden. */
const ownOrder = (order: Order) => ({
  ...only(order, 'number', 'status', 'startedAt', 'settledAt', 'reservedUntil', 'currency', 'totalMinor'),
  ...only(order, 'customerName', 'customerPhone', 'language'),
  invoice: order.invoice && only(order.invoice, 'number', 'issuedAt', 'dueAt', 'buyer'),
  lines: order.lines.map(line =>
    only(line, 'eventName', 'eventStart', 'areaName', 'placeLabel', 'ticketName', 'priceName', 'priceMinor'),
  ),
  goods: order.goods?.map(line => only(line, 'kind', 'name', 'priceMinor')),
  discounts: amounts(order.discounts),
  fees: amounts(feesByName(order.fees)),
  payments: order.payments.map(one => only(one, 'method', 'status', 'amountMinor', 'cardLastFour', 'at')),
  refunds: order.refunds.map(one => only(one, 'method', 'status', 'amountMinor', 'at')),
})

/** A customer's self-service export omits cashier names, staff notes and reasons, and any code that could be used to pay. */
const ownData = ({ records, orders, ...rest }: PersonExport) => ({
  ...rest,
  records: records.map(({ notes: _, ...record }) => record),
  orders: orders.map(ownOrder),
})

const shownProfile = ({
  name,
  nameParts,
  email,
  unconfirmed,
  phone,
  language,
}: Profile): CustomerProfile => ({
  name,
  nameParts,
  email: readableAddress(unconfirmed?.email ?? email),
  ...(unconfirmed && { isUnconfirmed: true }),
  phone,
  language,
})

/** The customer who is signed in. @throws Refusal `NOT_SIGNED_IN` */
export function customerOf({ state: { customer } }: Visit) {
  if (!customer) throw new Refusal('NOT_SIGNED_IN', {})
  return customer
}

/** Shows the updated record on the customer's page, if the customer is still signed in. */
export function showProfile(visit: Visit, changed: Profile): CustomerProfile {
  const { customer } = visit.state
  const profile = shownProfile(changed)
  if (customer?.username === changed.username) visit.set({ customer: { ...customer, profile } })
  return profile
}

export function signOut({ users }: KioskDependencies, visit: Visit): void {
  const { customer } = visit.state
  if (!customer) return
  visit.set({ customer: undefined })
  visit.last = undefined
  users.signOut(customer.token)
}

/** Keeps a customer signed in until they are idle for too long or their session ends for another reason. */
export function admit(
  parts: KioskDependencies,
  visit: Visit,
  { profile, token }: { profile: Profile; token: string },
): CustomerProfile {
  const { users, replica, clock } = parts
  signOut(parts, visit)
  // Anyone who learnt the key before the sign-in must not be able to join the session with it.
  const key = visit.renewKey()
  visit.set({ customer: { username: profile.username, token, profile: shownProfile(profile), key } })
  let stop = () => {}
  const look = () => {
    const idleMs = visit.origin.at === 'foyer' ? audienceRulesOf(replica.state).idleMs : phoneIdleMs
    const leftMs = visit.activeAt + idleMs - clock.monotonic()
    if (leftMs > 0) stop = clock.after(leftMs, look)
    else users.signOut(token)
  }
  const follow = async (standing = users.standing(token)) => {
    // Each session uses its own signal, because Node warns of a leak if the till's signal has many listeners.
    const closing = AbortSignal.any([parts.signal])
    while (standing?.state().is === 'open' && !closing.aborted)
      await standing.changed(standing.state(), closing)
    stop()
    if (visit.state.customer?.token === token) signOut(parts, visit)
  }
  look()
  void follow()
  return shownProfile(profile)
}

/** Lets a customer manage their own account. No method takes a username, because it always comes from the visit. */
export function createAccounts(parts: KioskDependencies, visit: Visit) {
  const { accounts, customers, notifications } = parts
  const me = () => customerOf(visit).username
  const by = () => ({ username: me() })

  async function visibleOrders() {
    const username = me()
    const maySee = await accounts.sightOf(username)
    return (await customers.orders(username)).filter(maySee)
  }

  async function requireAllOwn() {
    if (await accounts.hasHiddenOrders(me())) throw new Refusal('EMAIL_UNCONFIRMED', {})
  }

  return {
    async editProfile({ name, nameParts, phone = '', language }: Input<'audience', 'editProfile'>) {
      const wanted = { name, nameParts, phone, ...(language && { language }) }
      return showProfile(visit, await customers.change(by(), { username: me(), wanted }))
    },
    ...createPurchases(parts, visit, visibleOrders),
    favourites: async () => ({ eventIds: await customers.favourites(me()) }),
    async setFavourite({ eventId, is }: Input<'audience', 'setFavourite'>) {
      const username = me()
      if (is) requireListed(parts, eventId)
      await customers.setFavourite(username, eventId, is)
    },
    subscriptions: async () => ({ subscriptions: await notifications.subscriptionsOf(me()) }),
    subscribe: async (request: Input<'audience', 'subscribe'>) =>
      void (await notifications.subscribe({ ...request, username: me() })),
    unsubscribe: async ({ eventId }: Input<'audience', 'unsubscribe'>) =>
      notifications.unsubscribe({ username: me(), eventId }),
    async inbox() {
      const { username, profile } = customerOf(visit)
      if (await accounts.hasHiddenOrders(username)) return { messages: [] }
      const inbox = await notifications.list(username, languageOf(parts.replica.state, profile.language))
      return {
        messages: inbox.notifications.map(one => ({
          ...one,
          id: one.notificationId,
          read: one.isRead,
          subject: one.kind === 'circular' ? one.title : undefined,
        })),
      }
    },
    markRead: async ({ ids }: Input<'audience', 'markRead'>) => notifications.markRead(me(), ids),
    async exportData() {
      await requireAllOwn()
      return { json: JSON.stringify(ownData(await customers.exportOf(by(), by())), undefined, 2) }
    },

    erase: ({ password }: Input<'audience', 'erase'>) =>
      visit.inTurn(JSON.stringify(['erase', password]), async () => {
        await accounts.requirePassword(me(), password)
        await requireAllOwn()
        const who = by()
        const { open } = await customers.erasureOf(who)
        const reserved = (await customers.orders(who.username)).filter(isPlainReservation)
        // Release nothing unless the erasure can go ahead.
        const number = open.find(one => !reserved.some(order => order.number === one))
        if (number) throw askAtCounter('staff-only', { number })
        for (const order of reserved) await letGo(parts, order)
        await customers.erase(who, { ...who, operationId: newId() })
        signOut(parts, visit)
      }),
  }
}
