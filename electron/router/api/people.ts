import { actorOf } from '#shared/api/api-keys'
import type { peopleOperations } from '#shared/api/http/people'
import type { Serving } from './serving'

const shown = <Person extends { username: string }>(person: Person) => ({
  ...person,
  customerId: person.username,
})

export const people: Serving<typeof peopleOperations> = ({ customers, notifications }, { sessions }) => {
  /** @throws Refusal `NOT_FOUND` for a member of staff, and for somebody who was erased */
  const usernameOf = async (customerId: string) => (await customers.profile(customerId)).username
  return {
    createCustomer: async (person, { key, callId }) =>
      shown(await customers.create(actorOf(key), { ...person, username: callId })),
    findCustomers: async ({ text, limit }) => ({ customers: (await customers.find(text, limit)).map(shown) }),
    getCustomer: async ({ customerId }) => shown(await customers.profile(customerId)),

    listNotifications: async ({ customerId }) => notifications.list(await usernameOf(customerId)),
    async markNotificationsRead({ customerId, notificationIds }) {
      await notifications.markRead(await usernameOf(customerId), notificationIds)
      return {}
    },
    subscribe: async ({ customerId, ...wish }) =>
      notifications.subscribe({ ...wish, username: await usernameOf(customerId) }),
    async unsubscribe({ customerId, eventId }) {
      await notifications.unsubscribe({ eventId, username: await usernameOf(customerId) })
      return {}
    },

    signUp: async (person, { key, callId }) =>
      sessions.open(key, (await customers.register(actorOf(key), { ...person, username: callId })).username),
    signIn: async ({ email, password }, { key }) =>
      sessions.open(key, (await customers.checkPassword(email, password)).username),
    async signOut({ session }, { key }) {
      await sessions.end(key, session)
      return {}
    },
  }
}
