import { randomUUID } from 'node:crypto'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { mkdir, rm } from '../../../platform/os/file-system'
import { snapshotDatabase, snapshotNode } from '../../etcd/backup/node-copy'
import { restoreMembers, revisionOf } from '../../etcd/backup/restore-members'
import { revisionsToSkip } from '../../etcd/backup/revisions-to-skip'
import type { EtcdBinary } from '../../etcd/local'
import { readLogEnd } from '../../etcd/local/log-end'
import { nodeDataPath } from '../../etcd/local/node-arguments'
import { silenceMs } from '../network/link'
import type { NodeAgentDependencies } from '../parts'
import { refused } from '../refuse'
import { anyLeaderIn, heirIn } from '../rules/heir'
import { type Generation, generationOf, majorityIn, merged, votersIn, withKeepsData } from '../rules/roster'
import { nameIn } from '../rules/view'
import { nodeOf } from '../rules/word'
import { moveIn, nodeFolder } from './node-folders'
import { nodeAt } from './node-process'
import type { OwnNode } from './own-node'

/** The time allowed for a majority of voters to elect a leader before a failover can start. */
const electsWithinMs = 15_000
const leadsWithinMs = 120_000

/** `owed` is passed to the till, which records it in the new cluster. `seen` is the highest revision that the till has seen. */
export interface SuccessionTrigger {
  owed: unknown
  seen?: number | undefined
}

/** Starts the venue's next generation on this computer. Nothing takes effect until the roster is written to disk. */
export function succession(parts: NodeAgentDependencies & { etcd(): Promise<EtcdBinary> }, node: OwnNode) {
  const { identity, memory, folder, sight, log } = parts
  const draft = join(folder, 'next')
  const clear = () => rm(draft, { recursive: true, force: true })
  let isBusy = false
  let isReplacing = false

  async function within(ms: number, isSo: () => boolean): Promise<boolean> {
    for (const giveUpAt = performance.now() + ms; !isSo() && performance.now() < giveUpAt; ) await pause(50)
    return isSo()
  }

  function expectHeir(): void {
    const seen = sight()
    const [leader, heir] = [anyLeaderIn(seen), heirIn(seen)]
    if (leader) throw refused('sells', nameIn(seen.roll, leader))
    if (!heir) throw refused('no-data', nameIn(seen.roll, identity.id))
    if (heir !== identity.id) throw refused('further', nameIn(seen.roll, heir))
  }

  function mayElect(): boolean {
    const seen = sight()
    const able = votersIn(seen.roll).filter(id =>
      ['waiting', 'stopped', 'follows'].includes(nodeOf(seen, id)?.state ?? ''),
    )
    return !anyLeaderIn(seen) && able.length >= majorityIn(seen.roll)
  }

  /** Creates a single-node cluster from a snapshot. @returns the step that makes that cluster the venue's own */
  async function prepare(snapshot: string, { seen, owed }: SuccessionTrigger, wish?: Generation['wish']) {
    const binary = await parts.etcd()
    const token = randomUUID()
    const own = nodeAt(memory.now.roll, identity.id, 'node')
    const skip = revisionsToSkip(new Date(), { revision: await revisionOf(snapshot, binary), seen })
    await restoreMembers(snapshot, { v: 1, token, nodes: [own] }, draft, { binary, skip })
    const made = join(draft, own.name)
    const memberId = readLogEnd(nodeDataPath(made))?.memberId
    if (!memberId) throw new Error(`${made} has no log.`)
    return async () => {
      await moveIn(folder, made, nodeFolder(folder, token, memberId))
      const begun = { number: memory.now.roll.generation.number + 1, at: new Date().toISOString(), token }
      const generation = generationOf(begun, { computer: identity.id, memberId }, wish)
      await memory.commit(({ roll: roster }) => ({
        roll: merged(roster, { ...withKeepsData(roster, identity.id, true), generation }),
        owes: owed,
      }))
      log.warn({ 'event.action': 'generation-begun' }, `started generation ${begun.number} of the cluster`)
    }
  }

  async function alone(work: () => Promise<void>): Promise<void> {
    if (isBusy) throw refused('busy')
    isBusy = true
    try {
      await clear()
      await mkdir(draft, { mode: 0o700 })
      await work()
      const isOver = () => anyLeaderIn(sight()) !== undefined || node.report()?.state === 'failing'
      await node.look()
      await within(leadsWithinMs, isOver)
      const leader = anyLeaderIn(sight())
      if (!leader) throw new Error(node.report()?.problem ?? 'The node does not start.')
      // Another computer failed over concurrently, and won because its failover was later.
      if (leader !== identity.id) throw refused('sells', nameIn(memory.now.roll, leader))
    } finally {
      isReplacing = false
      await clear().finally(() => {
        isBusy = false
      })
    }
  }

  return {
    isUnderWay: () => isReplacing,

    takeOver: (occasion: SuccessionTrigger) =>
      alone(async () => {
        // Wait, because this node agent might not have heard from the others yet, and a dead leader takes a while to time
        // out.
        await pause(Math.max(0, silenceMs - performance.now()))
        await within(2 * silenceMs, () => heirIn(sight()) === identity.id)
        await within(electsWithinMs, () => !mayElect())
        expectHeir()
        isReplacing = true
        const { token } = memory.now.roll.generation
        await node.whileStopped(async home => {
          if (!home) throw refused('no-data', nameIn(memory.now.roll, identity.id))
          const [data, snapshot] = [nodeDataPath(home), join(draft, 'snapshot.db')]
          await snapshotNode(data, snapshot, { binary: await parts.etcd(), log }).catch((err: unknown) => {
            log.warn(
              { 'event.action': 'log-unreadable', err },
              'continuing without the end of the log; those changes are in the journals',
            )
            return snapshotDatabase(data, snapshot)
          })
          const begin = await prepare(snapshot, occasion)
          const { roll: roster } = memory.now
          const rival = roster.generation.token === token ? anyLeaderIn(sight()) : roster.generation.wish.main
          if (rival) throw refused('sells', nameIn(roster, rival))
          await begin()
        })
      }),

    /** A venue that had three voters returns to three as soon as three computers are running. */
    restore: ({ path, ...occasion }: SuccessionTrigger & { path: string }) =>
      alone(async () => {
        const begin = await prepare(path, occasion, memory.now.roll.generation.wish)
        isReplacing = true
        await node.whileStopped(begin)
      }),
  }
}
