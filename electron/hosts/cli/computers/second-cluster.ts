import { createInterface } from 'node:readline'
import { keptCluster, type SecondCluster } from '#shared/computers/second-cluster'
import { type CliCommand, CommandFailure, type Io } from '../command'
import { callTill, ownFolder } from './own-folder'

export const secondClusterCommand: CliCommand = {
  usage: '[--keep this|other --admin USERNAME]',
  help: `Shows whether a second cluster of this venue is running on the network, or chooses which of the two to keep. The other
stops selling, and its tills rejoin with their sales. The application must be running with this data folder.

  --keep this|other   keeps this computer's cluster, or the other one
  --admin USERNAME    the admin who chooses; the password is read from standard input

With --json the last line is {"secondCluster","ok"}.`,
  options: { keep: { type: 'string' }, admin: { type: 'string' } },

  async run(invocation) {
    const { flags, values, io } = invocation
    const keep = keptCluster.safeParse(values.keep).data
    const username = values.admin
    if ((values.keep ?? username) !== undefined && !(keep && username))
      throw new CommandFailure('To choose, give both --keep (this or other) and --admin USERNAME.', 2)
    const till = await callTill('second-cluster', ownFolder('second-cluster', invocation))
    try {
      if (keep)
        await till.ask('chooseCluster', {
          keep,
          username: String(username),
          password: await readPassword(io),
        })
      const secondCluster = await till.ask('secondCluster')
      io.out(flags.json ? JSON.stringify({ secondCluster, ok: true }) : described(secondCluster))
      return 0
    } finally {
      till.close()
    }
  },
}

/** The interface has no output, so a terminal does not show the password. */
async function readPassword(io: Io): Promise<string> {
  if (process.stdin.isTTY) io.err('Password:')
  const lines = createInterface({ input: process.stdin, terminal: process.stdin.isTTY })
  const { value = '' } = await lines[Symbol.asyncIterator]().next()
  lines.close()
  return value
}

const progress = {
  waiting: 'The other cluster has not accepted this yet. If that lasts, make the same choice there.',
  contradicted: 'The opposite was chosen there, so neither choice counts. Choose again.',
  agreed: 'The tills are rejoining.',
}

function described(second: SecondCluster | null): string {
  if (!second) return 'No second cluster is responding.'
  const { tills, isStopped, choice } = second
  const where = tills.map(({ terminalId, host, address }) => `${terminalId} (${host}, ${address})`).join(', ')
  return [
    `A second cluster of this venue is running on ${where}.`,
    isStopped ? 'This till is not selling.' : 'This till is selling, so seats can be sold twice.',
    choice
      ? `${choice.by} chose to keep ${choice.keep === 'this' ? 'this' : 'the other'} cluster. ${progress[choice.state]}`
      : 'Choose one with --keep and --admin.',
  ].join('\n')
}
