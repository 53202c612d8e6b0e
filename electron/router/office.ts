import { Refusal } from '#shared/contract/refusals'
import { drawerRulesOf } from '../replica'
import { found } from '../terminal/edit-record'
import { eventChoices } from '../services/events/choices'
import { listEvents } from '../services/events/listing'
import { houseLists } from '../services/events/lists/entries'
import { withPins } from '../services/users/approvers'
import { sales, tables } from '../warehouse/schema/tables'
import type { Passed } from './pass-on'
import { statesOf } from '../terminal/states'

/* What managers do. A procedure that is not named here goes to the service's method of its name. */

export const events: Passed<'events'> = ({ events, replica, clock }) => ({
  ...events,
  feed: ({ resume }, signal) => replica.events.follow(resume, signal),
  programme: ({ resume }, signal) => replica.events.follow(resume, signal),
  house: ({ eventId, resume }, signal) =>
    found(replica.house(eventId), 'event', eventId).follow(resume, signal),
  search: replica.search,
  list: input => listEvents(replica.state, input, clock.now()),
  choices: () => eventChoices(replica.state, clock.now()),
  lists: () => houseLists(replica.state, clock.now()),
})

export const halls: Passed<'halls'> = ({ halls }) => ({
  ...halls,
  list: (_, signal) => statesOf(halls.list, signal),
})

export const users: Passed<'users'> = ({ users, pins }) => ({
  ...users,
  setPin(by, input) {
    // Users need their password to set their own PIN.
    if (input.username === by.username) throw new Refusal('OWN_ACCOUNT', {})
    return pins.set(by, input)
  },
})

export const approvals: Passed<'approvals'> = ({ approvals, users, pins, replica }) => ({
  approvers: () => withPins(users.list(), replica.state, 'supervisors'),
  cashiers: () => withPins(users.list(), replica.state, 'cashiers'),
  goOnAlone({ username, name }, input) {
    if (!drawerRulesOf(replica.state).goesOnAlone) throw new Refusal('APPROVAL_NEEDED', {})
    return {
      approval: approvals.grant({ username, name, aloneBecause: input.reason }, input.for, input.about),
    }
  },
  async give(asking, input) {
    const by = await pins.check(asking, input.username, input.pin)
    return { approval: approvals.grant(by, input.for, input.about), name: by.name }
  },
  async setPin(user, { password, ...step }) {
    await users.confirm(user, password)
    await pins.set(user, { ...step, username: user.username })
  },
})

export const reports: Passed<'reports'> = ({ warehouse, accounts, settlements }) => ({
  ...warehouse,
  ...accounts,
  ...settlements,
  state: (_, signal) => statesOf(warehouse, signal),
  query: ({ sql }) => warehouse.query(sql),
  schema: () => ({
    tables: [sales, ...tables].map(({ name, about, columns }) => ({
      name,
      about,
      columns: Object.entries(columns).map(([column, own]) => ({ name: column, about: own.about })),
    })),
  }),
})

export const summaries: Passed<'summaries'> = ({ summaries, settings }) => ({
  state: (_, signal) => statesOf(summaries, signal),
  async setFolder(by, input) {
    await settings.setSummaryFolder(by, input)
    summaries.writeTo(input.folder ?? undefined)
  },
})
