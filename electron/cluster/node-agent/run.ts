import { hostname } from 'node:os'
import { isDeepStrictEqual } from 'node:util'
import { bulkhead } from 'cockatiel'
import type { Stop } from '#shared/computers/topology'
import { Refusal } from '#shared/contract/refusals'
import { systemClock } from '../../platform/clock'
import type { Log } from '../../platform/logging/log'
import { sendLine } from '../../platform/processes/lines'
import { backgroundJob } from '../background-job'
import { decisions } from './decisions'
import { type Invite, keepInvitations } from './joining/invitations'
import { openDoor } from './network/door'
import { findOthers } from './network/finding'
import { forwarding } from './network/forwarding'
import { keepLinks } from './network/links'
import type { AgentUpdate } from './news'
import { endLeftNode } from './node/node-process'
import { tendNode } from './node/own-node'
import { programsIn } from './node/program'
import { steering } from './node/steering'
import { succession } from './node/succession'
import type { AgentFolders, NodeAgentDependencies } from './parts'
import { identityIn, readRecord, remember } from './record'
import { entryOf, type RosterEntry, urlOf, votersIn } from './rules/roster'
import { nameIn, topologyIn } from './rules/view'
import { isServing, leaderIn, type NodeObservation, type Sight } from './rules/word'
import { stayAwake } from './stay-awake'

/** The grace period after startup before a node agent reports other computers as unreachable. */
const looksAroundMs = 2_500

export type RunningNodeAgent = Awaited<ReturnType<typeof runNodeAgent>>

/** Assembles and starts a node agent. */
export async function runNodeAgent(
  options: AgentFolders & { version: string; log: Log; onNews(news: AgentUpdate): void },
) {
  const { folder, version, log } = options
  const record = await readRecord(folder)
  const identity = await identityIn(folder)
  const me = identity.id
  if (!record?.roll.computers[me])
    throw new Error(`${folder} lacks this computer's key, or its list of computers.`)
  const memory = remember(folder, record)
  const parts: NodeAgentDependencies = { ...options, identity, memory, sight }
  await endLeftNode(parts)
  const startedAt = performance.now()

  const links = keepLinks(parts, {
    change: spread,
    order: order => void { drill: node.drill, restart: node.restart, 'sell-here': node.vouch }[order](),
  })
  const finding = findOthers(parts, links)
  const forward = forwarding(parts, links)
  const invitations = keepInvitations(parts)
  const node = tendNode({
    ...parts,
    etcd,
    isBarred: () => barring() !== undefined,
    hearsAll: () => finding.missing().length === 0 && [...links.all.values()].every(({ word }) => word),
  })
  const { isUnderWay, ...successions } = succession({ ...parts, etcd }, node)

  function sight(): Sight {
    const { roll: roster, reached } = memory.now
    const reaches = Object.fromEntries([...links.all].map(([id, { address }]) => [id, address]))
    const heard = [...links.all].flatMap(([id, { word }]) =>
      word?.roll.generation.token === roster.generation.token ? [[id, word] as const] : [],
    )
    return {
      me,
      roll: roster,
      reached,
      words: new Map<string, NodeObservation>([[me, { node: node.report(), reaches }], ...heard]),
    }
  }

  function barring(): Stop | undefined {
    if (!links.belongs(me)) return { is: 'shut-out' }
    return links.isClone() ? { is: 'clone' } : undefined
  }

  function describe(facts: Partial<RosterEntry>): void {
    const { roll: roster } = memory.now
    const known = entryOf(roster, me)
    if (isDeepStrictEqual({ ...known, ...facts }, known)) return
    const computers = { ...roster.computers, [me]: { ...known, ...facts, edition: known.edition + 1 } }
    memory.set({ roll: { ...roster, computers } })
  }

  function etcd() {
    return programsIn(folder, { log }).forNode(memory.now.roll, minor => {
      describe({ etcd: minor })
      return memory.now.roll
    })
  }

  function news(): AgentUpdate {
    const seen = sight()
    const { roll: roster } = seen
    const topology = topologyIn(
      seen,
      memory.now.lastHeard,
      barring() ?? (isUnderWay() ? { is: 'taking-over' } : undefined),
    )
    const isEarly = topology.stop?.is === 'switch-on' && performance.now() - startedAt < looksAroundMs
    const rankOf = (id: string) => Number(id === leaderIn(seen)) + Number(isServing(seen, id))
    return {
      version,
      house: isEarly ? { ...topology, stop: { is: 'starting' }, heir: undefined } : topology,
      // A barred till gets only the endpoint of its own stopped node. Another till on the same machine might be
      // forwarding the other nodes' ports.
      endpoints: (barring() ? [me] : votersIn(roster))
        .sort((a, b) => rankOf(b) - rankOf(a))
        .map(id => urlOf(roster, id, 'client')),
      names: Object.fromEntries(
        Object.keys(roster.computers).map(id => [urlOf(roster, id, 'client'), nameIn(roster, id)]),
      ),
      ownEndpoint: isServing(seen, me) ? urlOf(roster, me, 'client') : undefined,
      inviting: invitations.state(),
    }
  }

  function speak(): void {
    const seen = sight()
    const { roll: roster, reached, words } = seen
    links.tellAll({
      is: 'word',
      word: { roll: roster, reached, reaches: {}, ...words.get(me), leader: leaderIn(seen) },
    })
  }

  let spoken: unknown
  /** Propagates a change to the forwarded ports and the followers, and to the other computers if it affects them. */
  function spread(): void {
    forward()
    options.onNews(news())
    const gist = [memory.now.roll, node.report()?.state, leaderIn(sight()), [...links.all.keys()]]
    if (!isDeepStrictEqual(gist, spoken)) speak()
    spoken = gist
  }

  let door: { host: string; close(): void } | undefined
  const doorQueue = bulkhead(1, Number.MAX_SAFE_INTEGER)
  const listen = () =>
    doorQueue.execute(async () => {
      const { roll: roster } = memory.now
      const host = roster.isOnNetwork ? '0.0.0.0' : '127.0.0.1'
      if (door?.host === host) return
      door?.close()
      const close = await openDoor({
        identity,
        host,
        port: entryOf(roster, me).ports.door,
        isKnown: links.belongs,
        async onOpening(met, opening) {
          if (opening.is !== 'join') return links.answer(met, opening)
          sendLine(met.socket, await invitations.admit(met.id, opening))
          met.socket.destroySoon()
        },
      })
      door = { host, close }
    })

  const backgroundJobs = [
    { does: 'listen for other computers', everyMs: 1_000, work: listen },
    { does: 'look for other computers', everyMs: 1_000, work: finding.byAddress },
    { does: 'look up other computers', everyMs: 15_000, work: finding.byName, atOnce: false },
    { does: 'contact other computers', everyMs: 500, work: speak },
    { does: 'manage the node', everyMs: 250, work: () => node.look().finally(spread) },
    { does: 'change the cluster membership', everyMs: 250, work: steering(parts, node) },
    { does: 'keep the computer awake', everyMs: 1_000, work: stayAwake(parts) },
    { does: 'save the node agent’s state', everyMs: 10_000, work: memory.save },
  ].map(({ work, ...plan }) =>
    backgroundJob(
      { clock: systemClock, log },
      { name: 'keeper', atOnce: true, ...plan, work: async () => work() },
    ),
  )
  memory.onRoll(() => {
    memory.save().catch(() => {})
    spread()
  })
  describe({ host: hostname(), version })
  for (const each of backgroundJobs) each.begin()

  return {
    news,
    keepsData: () => links.belongs(me) && memory.now.roll.keepsData[me]?.is === true,
    orders: {
      ...decisions(parts, links, node),
      takeOver: (occasion: Parameters<typeof successions.takeOver>[0]) =>
        successions.takeOver(occasion).finally(spread),
      restore: (backup: Parameters<typeof successions.restore>[0]) =>
        successions.restore(backup).finally(spread),
      describe: (till: Pick<RosterEntry, 'till' | 'name'>) => describe(till),
      withdraw: invitations.withdraw,
      async invite(wanted: Invite): Promise<string> {
        const code = invitations.invite(wanted)
        await listen().catch((cause: unknown) => {
          invitations.withdraw()
          throw new Refusal('ADDRESS_UNUSABLE', { address: wanted.address }, { cause })
        })
        spread()
        return code
      },
    },
    /** @param isClean whether the shutdown is clean. If so, the node can start without a prompt for the next week. */
    async end(isClean: boolean): Promise<void> {
      for (const each of backgroundJobs) void each.close()
      await node.whileStopped(async (_, hasRun) => {
        if (hasRun) memory.set({ lastRun: { at: Date.now(), isClean } })
        speak()
        await memory.save()
      })
    },
  }
}
