import { join } from 'node:path'
import { type BackgroundJob, backgroundJob } from '../../cluster/background-job'
import { accessBeforeRestore, lastTillFolder } from '../../cluster/data-folder'
import { askInviter } from '../../cluster/etcd/gateway/inviter'
import type { Terminal } from '../../terminal/capability'
import type { Computer } from '../../terminal/computer'
import type { InvitationService } from './invitations'
import { addressNear } from './invitations/own-addresses'

/** By the time the computer has been found this often in a row, it would have been heard. */
const findsUntilUnheard = 4

/**
 * After a restore on an invited till, the computer that used to host the venue may come back and sell the same places.
 * This till watches for that computer and sends it a code. The code makes the computer abandon its own data and join this
 * cluster. This is only the fallback for a computer that is not heard as a second cluster, such as one on release 0.11.0.
 * Otherwise an admin chooses.
 */
export function callFormerInviter(
  terminal: Terminal & { computer: Computer; invitations: InvitationService },
): BackgroundJob {
  const { computer, invitations, ownDir, terminalId } = terminal
  let finds = 0
  return backgroundJob(terminal, {
    name: 'former-inviter',
    does: 'notify the previous host that the venue now runs on this computer',
    everyMs: 2_000,
    atOnce: true,
    async work(signal) {
      const former = await accessBeforeRestore(computer.dataDir)
      const isSameVenue =
        former && join(computer.dataDir, await lastTillFolder(computer.dataDir, former.folder)) === ownDir
      if (!former?.hosts || !isSameVenue || !invitations.state().addresses) return Number.POSITIVE_INFINITY
      const found = await askInviter(former, {}, signal).catch(() => undefined)
      // Release 0.10.0 does not report whether it is shared, and does not accept a code.
      finds = found?.isShared === false && !computer.status.current.secondCluster ? finds + 1 : 0
      if (!found || finds < findsUntilUnheard) return
      const address = addressNear(new URL(found.endpoints[0] ?? '').hostname)
      const goesOnWith = await invitations.codeFor(terminalId, { address, keepsData: false })
      if (await askInviter(former, { goesOnWith }, signal)) await former.forget()
      return
    },
  })
}
