import { keptIn, versionsDir } from '../../cluster/data-folder'
import { isPacked } from '../../platform/installation'
import { capability, type Terminal } from '../../terminal/capability'
import type { Computer } from '../../terminal/computer'
import type { Routes } from '../../terminal/routes'
import { statesOf } from '../../terminal/states'
import { callFormerInviter } from './former-inviter'
import { createInvitations } from './invitations'
import { createUpdates } from './updates'
import { restartStops } from './updates/restart-stops'

export type { InvitationService } from './invitations'
export { addressNear, ownAddresses } from './invitations/own-addresses'

/** `access/` must work even when the cluster rejects the till, so the application opens it before any capability. */
export const tillsCapability = capability({
  async start(terminal: Terminal & { computer: Computer }) {
    const { dataDir, version, home, share, stepDown, status, restart } = terminal.computer
    const kept = keptIn(dataDir)
    const invitations = createInvitations({
      ...terminal,
      waitingRecords: keptIn(terminal.ownDir).waitingRecords,
      namespace: terminal.connection.namespace,
      home,
      share,
      stepDown,
      dataDir,
      store: kept.invited,
    })
    return {
      invitations: terminal.running.add(invitations),
      updates: await createUpdates({
        ...terminal,
        version,
        source: kept.updateSource,
        versionsDir: isPacked() ? versionsDir : undefined,
        restartStops: () => restartStops(home.nodes !== undefined, home.nodeAgent?.state().house),
        restart,
        onNewer: status.newerVersion,
      }),
    }
  },
  backgroundJobs: terminal => [terminal.updates, terminal.invitations.following, callFormerInviter(terminal)],
  routes: ({ invitations, updates }): Routes<'invitations' | 'updates'> => ({
    invitations: { ...invitations, state: (_, signal) => statesOf(invitations, signal) },
    updates: { ...updates, state: (_, signal) => statesOf(updates, signal) },
  }),
})
