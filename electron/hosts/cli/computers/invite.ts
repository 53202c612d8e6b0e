import { isIPv4 } from 'node:net'
import { startCommand } from '../../../platform/installation'
import { addressNear } from '../../../services/tills/invitations/own-addresses'
import { type CliCommand, CommandFailure } from '../command'
import { commandActor } from '../trail'
import { callTill, ownFolder } from './own-folder'

export const inviteCommand: CliCommand = {
  usage: '[--keeps-data] [--address IP]',
  help: `Prints an invitation code that lets one more computer join the venue within half an hour. The application must keep
running with this data folder until the computer has joined.

  --keeps-data       the new computer stores a copy of all data; it must stay on site, on a wired connection
  --address IP       the address it uses to reach this computer (default: this computer's first address)

With --json the last line is {"code","ok"}.`,
  options: { 'keeps-data': { type: 'boolean' }, address: { type: 'string' } },

  async run(invocation) {
    const { flags, values, io } = invocation
    const dataDir = ownFolder('invite', invocation)
    const address = String(values.address ?? addressNear(undefined))
    if (!isIPv4(address))
      throw new CommandFailure(`--address takes an address such as 192.168.1.20, not "${address}".`, 2)
    const till = await callTill('invite', dataDir)
    const wanted = { by: commandActor().username, address, keepsData: values['keeps-data'] === true }
    const code = await till.ask('invite', wanted).finally(till.close)
    io.err(`On the other computer, enter this code, or run: ${startCommand()} --join CODE`)
    io.out(flags.json ? JSON.stringify({ code, ok: true }) : code)
    return 0
  },
}
