import type { Service } from '#shared/contract/service'
import { passwordMark } from '../../data/keyspace'
import type { Actor } from '../../terminal/audit-log'
import { caughtUp } from '../../terminal/caught-up'
import type { Uses } from '../../terminal/uses'

interface AppointingOptions extends Uses<'connection' | 'replica'> {
  /** These methods accept only customers, so a manager cannot use them to set a colleague's password. */
  customers: {
    profile(username: string): Promise<{ presenter?: string | undefined }>
    setPresenter(by: Actor, request: { username: string; presenter: string | undefined }): Promise<unknown>
    setPassword(by: Actor, request: { username: string; password: string | undefined }): Promise<void>
  }
}

/** Grants and revokes a customer's right to see a promoter's events. */
export function createAppointing(
  options: AppointingOptions,
): Service<'promoters', 'list' | 'appoint' | 'dismiss'> {
  const { customers } = options
  return {
    async list() {
      // The UI reads the list immediately after changing it.
      const { organisers: promoters, passwords, inventories } = await caughtUp(options)
      const presenters = new Set(
        [...inventories.values()].flatMap(({ event }) => event?.value.presenter || []),
      )
      return {
        organisers: [...promoters.values()]
          .map(({ username, name, email, presenter }) => {
            const hasPassword = passwords.get(username) !== passwordMark()
            return { username, name, email, presenter, hasPassword }
          })
          .sort((one, other) => one.name.localeCompare(other.name)),
        presenters: [...presenters].sort((one, other) => one.localeCompare(other)),
      }
    },

    async appoint(by, { username, presenter, password }) {
      const isNew = (await customers.profile(username)).presenter === undefined
      // Anyone could have registered with the promoter's address. Replace the old password first, so that it never gives
      // access to the figures.
      if (isNew || password !== undefined) await customers.setPassword(by, { username, password })
      await customers.setPresenter(by, { username, presenter })
    },

    async dismiss(by, { username }) {
      await customers.setPresenter(by, { username, presenter: undefined })
    },
  }
}
