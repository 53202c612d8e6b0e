import { hostname } from 'node:os'
import { join } from 'node:path'
import type { Topology } from '#shared/computers/topology'
import { Refusal } from '#shared/contract/refusals'
import type { Invitation } from '#shared/tills/invitation-code'
import type { Log } from '../../../platform/logging/log'
import { rm } from '../../../platform/os/file-system'
import { readLine, sendLine } from '../../../platform/processes/lines'
import { putVenueAside, readRunning } from '../../data-folder'
import type { EtcdBinary } from '../../etcd/local'
import { minorOf } from '../../etcd/local/obtain/versions'
import { type AgentHandshake, knock } from '../network/door'
import { programsIn } from '../node/program'
import { identityIn, readRecord, writeRecord } from '../record'
import { refused } from '../refuse'
import { merged, type Roster, urlOf, votersIn } from '../rules/roster'
import { welcome } from './welcome'

const answersWithinMs = 10_000

/** The details that a data folder must save when it joins a multi-computer venue. */
export interface Joined {
  /** The node agent's subfolder. */
  keeper: string
  endpoints: string[]
  namespace: string
  houseId: string
}

export const joinedIn = (keeper: string, roster: Roster): Joined => ({
  keeper,
  endpoints: votersIn(roster).map(id => urlOf(roster, id, 'client')),
  namespace: roster.namespace,
  houseId: roster.houseId,
})

interface Joining {
  dataDir: string
  /** The subfolder of the data folder's current node agent. */
  keeper?: string | undefined
  /** The current node agent's view of its venue, if this process is connected to the agent. */
  topology?: Topology | undefined
  log: Log
}

const unusable = (reason: 'own' | 'silent' | 'over' | 'revoked') =>
  new Refusal('INVITATION_UNUSABLE', { reason })

/** @throws Refusal `COMPUTERS_REFUSED` if this computer is a voter in a venue that can currently sell */
export function expectFreeToLeave(topology: Topology | undefined): void {
  if (topology?.canSell && topology.computers.some(({ isThis, role }) => isThis && role === 'voter'))
    throw refused('votes')
}

/**
 * Joins the venue whose node agent issued the code. A computer that already belongs to that venue keeps its identity,
 * unless its access was revoked or it is a clone. A clone's files are moved aside, because they belong to another till.
 * @returns undefined if the code was not issued by a node agent
 * @throws Refusal `INVITATION_UNUSABLE`, `COMPUTERS_REFUSED`
 */
export async function joinVenue(
  code: Invitation,
  options: Joining,
): Promise<(Joined & { isSameTill: boolean }) | undefined> {
  const { dataDir, keeper, topology } = options
  const former = keeper && (await readRecord(join(dataDir, keeper)).catch(() => undefined))
  let formerHouseId = former ? former.roll.houseId : undefined
  if (keeper && former && Object.keys(former.roll.computers).some(id => id.startsWith(code.fingerprint))) {
    const isRunning = topology
      ? topology.stop?.is !== 'clone'
      : (await readRunning(join(dataDir, keeper))) !== undefined
    const again = await showCode(code, keeper, options, isRunning)
    if (typeof again === 'object') return { ...again, isSameTill: true }
    if (again === 'clone') {
      await putVenueAside(dataDir, new Date())
      formerHouseId = undefined
    }
  } else expectFreeToLeave(topology)
  // The key is stored under the code, so the same code works again after a power cut.
  const joined = await showCode(
    code,
    `computers/${code.fingerprint.slice(0, 4)}${code.secret}`,
    options,
    false,
  )
  if (typeof joined === 'string') throw unusable('revoked')
  return joined && { ...joined, isSameTill: joined.houseId === formerHouseId }
}

async function showCode(code: Invitation, keeper: string, { dataDir, log }: Joining, isRunning: boolean) {
  const { address, port, secret, fingerprint } = code
  const folder = join(dataDir, keeper)
  const identity = await identityIn(folder)
  if (isRunning && identity.id.startsWith(fingerprint)) throw unusable('own')
  const known = await readRecord(folder)
  const meet = async () => {
    const met = await knock(identity, address, port, answersWithinMs / 2).catch(
      (error: NodeJS.ErrnoException) => {
        // The port closes when the inviting application exits.
        throw unusable(error.code === 'ECONNREFUSED' ? 'over' : 'silent')
      },
    )
    return met.id.startsWith(fingerprint) ? met : void met.socket.destroy()
  }
  const first = await meet()
  if (!first) return void (known ?? (await rm(folder, { recursive: true })))
  // Downloading etcd can take minutes, so close the connection first.
  first.socket.destroy()
  const programs = programsIn(folder, { log })
  const ask = async (program: EtcdBinary | undefined) => {
    const met = await meet()
    if (!met) throw unusable('silent')
    const etcd = program && minorOf(program.version)
    sendLine(met.socket, { is: 'join', secret, host: hostname(), etcd, isRunning } satisfies AgentHandshake)
    const { data: answer } = welcome.safeParse(
      await readLine(met.socket, answersWithinMs).catch(() => undefined),
    )
    met.socket.destroy()
    if (!answer || answer.is === 'over') throw unusable(answer ? 'over' : 'silent')
    return answer
  }
  let answer = await ask(await programs.own().catch(() => undefined))
  if (answer.is === 'older-etcd') {
    const newer = await programs.ofMinor(answer.needed).catch((err: unknown) => {
      log.warn({ 'event.action': 'etcd-not-fetched', err }, 'could not fetch the venue’s etcd')
    })
    if (newer) answer = await ask(newer)
  }
  if (answer.is === 'older-etcd') throw refused(answer.is, answer.needed)
  if (answer.is !== 'joined') return answer.is
  // A running node agent owns its record, and receives the update over its link.
  if (!isRunning) {
    const roster = known ? merged(known.roll, answer.roll) : answer.roll
    await writeRecord(folder, {
      v: 1,
      reached: {},
      ...known,
      roll: roster,
      lastHeard: { ...known?.lastHeard, [first.id]: { address } },
    })
  }
  return joinedIn(keeper, answer.roll)
}
