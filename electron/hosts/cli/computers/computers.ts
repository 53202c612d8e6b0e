import { join } from 'node:path'
import type { Topology } from '#shared/computers/topology'
import { keptIn, lastTillFolder, readAccess } from '../../../cluster/data-folder'
import { ClusterFailure, type Connection } from '../../../cluster/etcd/model'
import { type NodeAgent, refused } from '../../../cluster/node-agent'
import { keyspace, prefixEnd } from '../../../data/keyspace'
import { type ReplicaTills, topologyOf } from '../../../services/computers/topology'
import { withCluster } from '../cluster-access'
import { type CliCommand, CommandFailure, type Invocation } from '../command'
import { commandActor, commandAuditLog, trailId } from '../trail'
import { ownFolder } from './own-folder'
import { hasStarted, stopSentence, topologyWhen, withNodeAgent } from './with-node-agent'

/** Long enough to copy several gigabytes twice. */
const changesWithinMs = 10 * 60_000

export const computersCommand: CliCommand = {
  usage: '[--votes 1|3] [--sell-here]',
  help: `Lists the venue's computers, and shows whether sales are possible and how many computers can fail without stopping them.

  --votes 3          makes three computers voting nodes; two of them must then be running for any till to sell
  --votes 1          returns to one primary and a standby; if this computer is a voting node, it becomes the primary
  --sell-here        confirms, after a power cut, that no one has failed over to the unreachable computer

The command exits when the change is complete. With --json the last line is {"canSell","mayFail","computers":[{"till","role","isOn"}],"ok"}.`,
  options: { votes: { type: 'string' }, 'sell-here': { type: 'boolean' } },

  async run(invocation) {
    const { flags, values, io } = invocation
    const votes = votesIn(values.votes)
    const topology = await withNodeAgent(ownFolder('computers', invocation), async nodeAgent => {
      if (!nodeAgent && votes === 3) throw refused('too-few')
      if (nodeAgent) await topologyWhen(nodeAgent, hasStarted)
      if (nodeAgent && values['sell-here']) await sellHere(nodeAgent)
      if (nodeAgent && votes) await setVotes(nodeAgent, votes, invocation)
      return look(nodeAgent, invocation)
    })
    const { canSell, mayFail } = topology
    const computers = topology.computers.map(({ till = null, role, isOn }) => ({ till, role, isOn }))
    for (const line of linesOf(topology)) (flags.json ? io.err : io.out)(line)
    if (flags.json) io.out(JSON.stringify({ canSell, mayFail, computers, ok: true }))
    return 0
  },
}

function votesIn(given: string | boolean | undefined): 1 | 3 | undefined {
  if (given === undefined) return undefined
  if (given === '1' || given === '3') return given === '1' ? 1 : 3
  throw new CommandFailure(`--votes takes 1 or 3, not "${given}".`, 2)
}

async function sellHere(nodeAgent: NodeAgent): Promise<void> {
  await nodeAgent.ask('sellHere')
  const { stop } = await topologyWhen(
    nodeAgent,
    topology => hasStarted(topology) && topology.stop?.is !== 'asking',
  )
  if (stop) throw new CommandFailure(stopSentence(stop))
}

async function setVotes(nodeAgent: NodeAgent, votes: 1 | 3, invocation: Invocation): Promise<void> {
  // A script may get here immediately after the third computer starts.
  await topologyWhen(
    nodeAgent,
    ({ computers }) => computers.filter(one => one.keepsData && one.isOn).length >= votes,
    5_000,
  )
  await nodeAgent.ask('setVotes', { votes })
  invocation.io.err('Changing the voting nodes. Sales can continue.')
  const isDone = ({ computers, isChanging }: Topology) =>
    !isChanging &&
    computers.some(({ node }) => node === 'leads') &&
    computers.filter(({ role }) => role === 'voter').length === votes
  if (!isDone(await topologyWhen(nodeAgent, isDone, changesWithinMs)))
    throw new CommandFailure(
      'The change is not complete yet. It will continue automatically while the computers are on.',
    )
  const entry = {
    actor: commandActor().username,
    action: 'votes-chosen',
    subject: keyspace.terminal.key(trailId),
    detail: { votes },
  } as const
  await withCluster(invocation, connection =>
    commandAuditLog(connection).administer({ compare: [], success: [], entry }),
  )
}

/** The topology, plus any alarm that is blocking writes on its nodes. */
type TopologyWithAlarm = Topology & { alarm: string | undefined }

async function look(nodeAgent: NodeAgent | undefined, invocation: Invocation): Promise<TopologyWithAlarm> {
  const { dataDir } = invocation.flags
  const saved = await readAccess(dataDir)
  const tills = nodeAgent?.state().house.stop
    ? undefined
    : await withCluster(invocation, readTills).catch((error: unknown) => {
        if (!nodeAgent && !(error instanceof ClusterFailure)) throw error
        return undefined
      })
  const topology = topologyOf(nodeAgent?.state().house, tills, {
    runBy: saved ? (saved.hosts ? 'inviting-till' : 'others') : 'this-till',
    canSell: tills !== undefined,
    isSilent: tills === undefined,
    clusterId: tills?.clusterId,
    inviter: saved?.hosts?.[0],
    own: await keptIn(join(dataDir, await lastTillFolder(dataDir, saved?.folder))).terminalId.read(),
  })
  return { ...topology, canSell: topology.canSell && !tills?.alarm, alarm: tills?.alarm }
}

async function readTills(
  connection: Connection,
): Promise<ReplicaTills & Pick<TopologyWithAlarm, 'alarm'> & { clusterId: string }> {
  const tills: ReplicaTills = { terminals: new Map(), presences: new Map() }
  const prefix = keyspace.terminal.prefix()
  const { kvs: records, clusterId } = await connection.range(prefix, prefixEnd(prefix))
  for (const till of records.map(kv => keyspace.terminal.read(kv))) tills.terminals.set(till.terminalId, till)
  for await (const { kvs } of connection.pages(keyspace.presence.prefix()))
    for (const sign of kvs.map(kv => keyspace.presence.read(kv))) tills.presences.set(sign.terminalId, sign)
  const [raised] = await connection.care.alarms()
  return { ...tills, clusterId, alarm: raised?.alarm }
}

function linesOf({ computers, canSell, mayFail, stop, alarm }: TopologyWithAlarm): string[] {
  // The other computers do not communicate with this one, so nothing is known about them.
  if (stop?.is === 'shut-out' || stop?.is === 'clone') return [stopSentence(stop)]
  const width = Math.max(0, ...computers.map(({ name }) => name.length))
  const rows = computers.map(({ name, role, isOn, node, problem }) =>
    [name.padEnd(width), role.padEnd(5), isOn ? 'on ' : 'off', node, problem].filter(Boolean).join('  '),
  )
  const why = alarm === 'NOSPACE' ? 'The cluster’s storage is full.' : 'Stored data is damaged.'
  if (alarm) return [...rows, `Sales have stopped. ${why} See Cluster → Health.`]
  if (!canSell) return [...rows, `Sales have stopped. ${stop ? stopSentence(stop) : 'No node is reachable.'}`]
  return [
    ...rows,
    `The venue can sell. ${mayFail > 0 ? 'Sales will continue if any one computer fails.' : 'Sales will stop if a voting node fails.'}`,
  ]
}
