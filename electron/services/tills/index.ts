import { keptIn, versionsDir } from '../../data-folder'
import { isPacked } from '../../installation'
import { capability, type Terminal } from '../../terminal/capability'
import type { Computer } from '../../terminal/computer'
import type { Routes } from '../../terminal/routes'
import { statesOf } from '../../terminal/states'
import { createInvitations } from './invitations'
import { createUpdates } from './updates'

export { ownAddresses } from './invitations/own-addresses'

/** `access/` also works while the cluster keeps the till out, so the application opens it before any capability. */
export const tillsCapability = capability({
  async start(terminal: Terminal & { computer: Computer }) {
    const { dataDir, version, nodes, status, restart } = terminal.computer
    const kept = keptIn(dataDir)
    const invitations = createInvitations({
      ...terminal,
      namespace: terminal.connection.namespace,
      nodes: nodes && (() => nodes.endpoints),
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
        runsNodes: nodes !== undefined,
        restart,
        onNewer: status.newerVersion,
      }),
    }
  },
  duties: ({ updates }) => [updates],
  routes: ({ invitations, updates }): Routes<'invitations' | 'updates'> => ({
    invitations: { ...invitations, state: (_, signal) => statesOf(invitations, signal) },
    updates: { ...updates, state: (_, signal) => statesOf(updates, signal) },
  }),
})
