import { backgroundJob } from '../../cluster/background-job'
import { keptIn } from '../../cluster/data-folder'
import { retireTill } from '../../terminal/absent-tills'
import { capability, type Terminal } from '../../terminal/capability'
import type { Computer } from '../../terminal/computer'
import type { Routes } from '../../terminal/routes'
import type { ClusterPanel } from '../cluster'
import type { InvitationService } from '../tills'
import { rememberingManagers } from './managers'
import { createComputers } from './service'

/** The rest of this folder must work while the cluster is unreachable, so the application starts it before any capability. */
export const computersCapability = capability({
  start: (
    terminal: Terminal & { computer: Computer; invitations: InvitationService; cluster: ClusterPanel },
  ) => ({
    computers: createComputers(terminal, terminal.computer.home),
  }),
  backgroundJobs(terminal) {
    const { terminalId: till, replica, computer } = terminal
    const rememberManagers = rememberingManagers(terminal, keptIn(computer.dataDir).managers)
    return [
      backgroundJob(terminal, {
        name: 'standstill-notes',
        does: 'save the information this computer needs when the others are unreachable',
        everyMs: 2_000,
        atOnce: true,
        async work() {
          const { nodeAgent, runBy } = computer.home
          await nodeAgent?.ask('describe', { till, name: replica.state.terminals.get(till)?.name ?? till })
          if (nodeAgent || runBy === 'inviting-till') await rememberManagers()
        },
      }),
      // The roster survives a restore, and also lists the computers that an earlier release revoked.
      backgroundJob(terminal, {
        name: 'revoked-tills',
        does: 'stop waiting for the tills of revoked computers',
        everyMs: 2_000,
        async work() {
          const { terminals, presences } = replica.state
          for (const { till: revoked = '' } of computer.home.nodeAgent?.state().house.shutOut ?? [])
            if (terminals.get(revoked)?.comparedWith !== undefined && !presences.has(revoked))
              await retireTill(terminal, { username: till }, revoked)
        },
      }),
    ]
  },
  routes: ({ computers }): Routes<'computers'> => ({ computers }),
})
