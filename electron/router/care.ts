import { queryKeyspace } from '../services/cluster/query-keyspace'
import type { Passed } from './pass-on'
import { statesOf } from '../terminal/states'

/* How admins care for the cluster. A procedure that is not named here goes to the service's method of its name. */

export const backups: Passed<'backups'> = ({ backups, settings }) => ({
  ...backups,
  state: (_, signal) => statesOf(backups, signal),
  missing: (_, signal) => statesOf(backups.missing, signal),
  backUp: by => void backups.backUp(by.username),
  giveUpTill: settings.giveUpTill,
  async setFolder(by, input) {
    await settings.setBackupFolder(by, input)
    await backups.keepIn(input.folder ?? undefined)
  },
})

export const cluster: Passed<'cluster'> = ({ cluster }) => ({
  ...cluster,
  async *health(_, signal) {
    const stopLooking = cluster.lookClosely()
    try {
      yield* statesOf(cluster, signal)
    } finally {
      stopLooking()
    }
  },
})

export const invitations: Passed<'invitations'> = ({ invitations }) => ({
  ...invitations,
  state: (_, signal) => statesOf(invitations, signal),
})

export const proof: Passed<'proof'> = ({ proof }) => ({
  ...proof,
  state: (_, signal) => statesOf(proof, signal),
})

export const admin: Passed<'admin'> = ({ replica, connection }) => ({
  unreadable: ({ resume }, signal) => replica.unreadable.follow(resume, signal),
  query: input => queryKeyspace(connection, input),
})

export const updates: Passed<'updates'> = ({ updates }) => ({
  ...updates,
  state: (_, signal) => statesOf(updates, signal),
})

export const houseServer: Passed<'houseServer'> = ({ houseServer }) => ({
  ...houseServer,
  state: (_, signal) => statesOf(houseServer, signal),
})
