import { systemClock } from '../../../platform/clock'
import { takeOver } from '../../../services/computers/take-over'
import type { CliCommand } from '../command'
import { commandActor } from '../trail'
import { ownFolder } from './own-folder'
import { hasStarted, topologyWhen, withNodeAgent } from './with-node-agent'

export const takeOverCommand: CliCommand = {
  usage: '',
  help: `Fails over to this computer, making it the primary, when too many others are broken or missing. Check them in person
first: if one is still running and has only lost its network connection, seats will be sold twice. The command is refused
if a leader is reachable, or if a reachable computer has more data. Any sales that the other computers made on their own
are recovered when they reconnect.

With --json the last line is {"ok"}.`,
  options: {},

  async run(invocation) {
    const { flags, io } = invocation
    await withNodeAgent(ownFolder('take-over', invocation), async nodeAgent => {
      if (nodeAgent) await topologyWhen(nodeAgent, hasStarted)
      await takeOver(nodeAgent, { by: commandActor().username, clock: systemClock })
    })
    io.out(
      flags.json
        ? JSON.stringify({ ok: true })
        : 'This computer is now the primary. The others will follow it automatically.',
    )
    return 0
  },
}
