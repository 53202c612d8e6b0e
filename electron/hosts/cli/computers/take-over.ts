import { systemClock } from '../../../platform/clock'
import { takeOver } from '../../../services/computers/take-over'
import type { Command } from '../command'
import { commandActor } from '../trail'
import { ownFolder } from './own-folder'
import { hasStarted, topologyWhen, withNodeAgent } from './with-node-agent'

export const takeOverCommand: Command = {
  usage: '',
  help: `Makes this computer the main one, when too many others are broken or gone. Go and look first: if one of them still runs
and has only lost its cable, seats will be sold twice. It is refused while a leader answers, and where a computer that
answers has more data. What the others sold alone comes back when they return.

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
        : 'This computer is now the main one. The others follow it by themselves.',
    )
    return 0
  },
}
