import { askTerminals, compared } from '../../../checks/audit/ask-terminals'
import { auditKeyspace } from '../../../checks/audit/audit-keyspace'
import { givingWay } from '../../../checks/audit/giving-way'
import { fromTheNewest } from '../../../cluster/etcd/from-the-newest'
import type { Connection } from '../../../cluster/etcd/model'
import type { Log } from '../../../platform/logging/log'
import { withCluster } from '../cluster-access'
import { type CliCommand, CommandFailure } from '../command'
import { beginsAgain, progressLines } from '../progress'
import { reportLines, terminalLines } from './report'

const nobody = { same: [], differ: [], silent: [] }

/** `cli audit`: reads everything at one revision and checks every invariant. */
export const auditCommand: CliCommand = {
  usage: '[--revision N | --terminals]',
  help: `Reads the whole keyspace at one revision and checks it independently of the code that wrote it. The checks cover seat
ownership, leases, money, order and receipt numbers, the audit chain, purchases and the format of every value. Each
problem is listed with its keys, and the exit status is 0 only if there are none. Anything left unresolved by a restore
is also listed, but does not affect the exit status.

  --revision N   checks the data as it was at that revision (default: the latest)
  --terminals    also compares each running till's data with the cluster

With --json the last line is {"ok","revision","orders","claims","kept":{"EUR"},"violations":[{"rule","keys","detail"}]}.
With --terminals it also has "terminals":{"same":["T01"],"differ":[],"silent":[]}.`,
  options: { revision: { type: 'string' }, terminals: { type: 'boolean' } },

  async run(invocation) {
    const { flags, values, positionals, io, signal } = invocation
    if (positionals.length > 0)
      throw new CommandFailure(`audit takes flags only, not "${positionals[0]}".`, 2)
    const asked = revisionOf(values.revision)
    const tell = progressLines(io, 'Reading the data')
    const onProgress = (keys: number, total: number) => {
      if (signal.aborted) throw new CommandFailure('Stopped before all the data had been read.')
      tell(keys, total)
    }
    if (asked !== undefined && values.terminals)
      throw new CommandFailure(
        'Tills only hold the latest state, so --terminals cannot be used with --revision.',
        2,
      )
    const audit = async (connection: Connection, log: Log) => {
      const everywhere = values.terminals ? await askTerminals(connection, log) : undefined
      const isUnasked = values.terminals && !everywhere
      if (isUnasked)
        io.err(
          'The cluster’s storage is full, so the tills cannot be queried. Only the stored data will be checked.',
        )
      const result = await auditKeyspace(connection, {
        revision: asked,
        ...everywhere,
        onProgress,
        giveWay: givingWay(connection),
      })
      return { result, terminals: isUnasked ? nobody : everywhere && compared(everywhere, result.violations) }
    }
    const { result, terminals } = await withCluster({ ...invocation, onlyQuorum: true }, (...at) =>
      asked === undefined ? fromTheNewest(() => audit(...at), beginsAgain(io)) : audit(...at),
    )
    const { revision, orders, claims, kept, violations } = result
    const ok = violations.length === 0
    const told = violations.map(({ rule, keys, detail }) => ({ rule, keys, detail }))
    if (flags.json)
      io.out(JSON.stringify({ ok, revision, orders, claims, kept, violations: told, terminals }))
    else for (const line of [...reportLines(result), ...terminalLines(terminals)]) io.out(line)
    return ok ? 0 : 1
  },
}

function revisionOf(text: string | boolean | undefined): number | undefined {
  if (text === undefined) return undefined
  const revision = Number(text)
  if (Number.isSafeInteger(revision) && revision > 0) return revision
  throw new CommandFailure(`--revision must be a number such as 1200, not "${text}".`, 2)
}
