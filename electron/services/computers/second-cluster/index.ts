import { hostname } from 'node:os'
import type { KeptCluster } from '#shared/computers/second-cluster'
import { backgroundJob } from '../../../cluster/background-job'
import type { Connection } from '../../../cluster/etcd/model'
import { refused } from '../../../cluster/node-agent'
import { restoreEpochKey } from '../../../data/keyspace'
import { restoreEpochIn, toldState } from '../../../data/replica'
import { systemClock } from '../../../platform/clock'
import type { Terminal } from '../../../terminal/capability'
import {
  type Challenge,
  type Heard,
  markOf,
  packStatement,
  publicHalfOf,
  signatureOf,
} from '../../../terminal/discovery/messages'
import type { Neighbours } from '../../../terminal/discovery/neighbours'
import { openResponder } from '../../../terminal/discovery/sockets'
import { isTrusted } from '../../../terminal/discovery/trust'
import type { Home } from '../../../terminal/home'
import type { StatusBoard } from '../../../terminal/status'
import { beginHandover, type Moving } from './handover'
import { type Credentials, openKeys, userKeysIn } from './keys'
import * as rules from './rules'

/** Looks for a second cluster of this venue and carries out an admin's choice; see docs/internals/recovery.md. */
export interface SecondClusterWatch {
  /** Resolves when this till may begin to sell. */
  untilFree(): Promise<void>
  /** Lets a user who has just entered their password vouch for this till, in the background. */
  vouch(user: Credentials): void
  /** @throws Refusal `SIGN_IN_FAILED`, `SIGN_IN_PAUSED`, `FORBIDDEN`, `COMPUTERS_REFUSED` */
  choose(choice: Credentials & { keep: KeptCluster }): Promise<void>
  close(): void
}

/** A cluster must keep responding while it recovers one till's changes, or the other tills would think that it had gone. */
export type WatchingTerminal = Terminal & { ungated: Pick<Connection, 'range'> }

const lookEveryMs = 500
/** How long a confirmation that the cluster works is reused. */
const confirmedMs = 1_000
/** A till that has given way offers to take a code by hand if it has not rejoined in this time. */
const rejoinsWithinMs = 30_000

export function watchForSecondCluster(
  terminal: WatchingTerminal,
  options: Moving & { neighbours: Neighbours; home: Home; status: StatusBoard },
): SecondClusterWatch {
  const { ungated, replica, terminalId, log, signal } = terminal
  const { neighbours, home, status } = options
  const keys = openKeys(terminal)
  const isStarting = toldState(true)
  let cluster = replica.epoch
  let encounter: rules.Encounter | undefined
  let handover = beginHandover(options)
  let gaveWayAt: number | undefined
  let confirmed: { at: number; works: Promise<boolean> } | undefined

  /** Undefined below format version 5, where a venue has no id. */
  function venue(): string | undefined {
    const houseId = restoreEpochIn(replica.state)?.houseId
    return houseId && markOf(houseId)
  }

  const counts = (heard: Heard) =>
    heard.venue === venue() &&
    isTrusted(heard, {
      tills: [...replica.state.terminals.values()],
      revokedTills: home.nodeAgent?.state().house.shutOut?.flatMap(({ till }) => till ?? []) ?? [],
      userKeys: userKeysIn(replica.state, 'cashier'),
    })

  /** Reads the cluster's identity through a quorum. A till that has missed a restore must not pass for a second cluster. */
  function works(): Promise<boolean> {
    if (confirmed && performance.now() - confirmed.at < confirmedMs) return confirmed.works
    const read = ungated.range(restoreEpochKey, `${restoreEpochKey}\0`).then(({ clusterId }) => {
      if (clusterId !== cluster) neighbours.forget()
      cluster = clusterId
      return true
    })
    confirmed = { at: performance.now(), works: read.catch(() => false) }
    return confirmed.works
  }

  async function respond(asked: Challenge): Promise<string | undefined> {
    const own = venue()
    if (!own || (asked.venue ?? own) !== own || asked.except === cluster || neighbours.isOwn(asked)) return
    // A cluster that has given way stops working as its tills leave, but the others still need their invitations.
    if (gaveWayAt === undefined && !(await works())) return
    const said = {
      nonce: asked.nonce,
      venue: own,
      cluster,
      terminalId,
      host: hostname(),
      isSelling: !isStarting.state() && gaveWayAt === undefined,
      vouches: keys.vouches(),
      exchangeKey: handover.exchangeKey,
      choice: encounter?.choice && { ...encounter.choice, by: undefined },
      invitation: handover.invitation(),
    }
    return packStatement(said, await keys.tillKey())
  }

  /** The tills of this cluster are asked too while their state matters: at start-up, and during an encounter. */
  const aim = () =>
    neighbours.lookFor(
      { venue: venue(), except: isStarting.state() || encounter ? undefined : cluster },
      counts,
    )

  async function assess(): Promise<void> {
    const hearsOther = neighbours.fresh().some(heard => heard.cluster !== cluster)
    const isSure = hearsOther && gaveWayAt === undefined && (await works())
    if (encounter && !rules.encounterOf(cluster, neighbours.fresh(), encounter)) {
      log.info({ 'event.action': 'second-cluster-silent' }, 'the second cluster no longer responds')
      encounter = undefined
      handover = beginHandover(options)
    }
    const isNew = !encounter
    if (encounter || isSure || isStarting.state())
      encounter = rules.encounterOf(cluster, neighbours.fresh(), encounter)
    if (encounter) {
      const hosts = encounter.theirs.map(({ host }) => host)
      if (isNew)
        log.warn({ 'event.action': 'second-cluster', hosts }, 'a second cluster of this venue is running')
      encounter.choice = rules.choiceAfter(
        encounter,
        handover.exchangeKey,
        userKeysIn(replica.state, 'admin'),
      )
    }
    const now = encounter && rules.statusOf(encounter, isStarting.state())
    gaveWayAt = rules.hasGivenWay(now) ? (gaveWayAt ?? performance.now()) : undefined
    const needsCode = gaveWayAt !== undefined && performance.now() - gaveWayAt > rejoinsWithinMs
    status.secondCluster(now && { ...now, ...(needsCode && { needsCode }) })
    if (!now?.isStopped && isStarting.state()) isStarting.set(false)
    aim()
  }

  /** While this is true, the till's choice is final. */
  let isLeaving = false
  const looking = backgroundJob(
    { clock: systemClock, log },
    {
      name: 'second-cluster',
      does: 'deal with a second cluster',
      everyMs: lookEveryMs,
      atOnce: true,
      async work() {
        if (isLeaving) return
        await assess()
        if (!encounter?.choice) return
        if (gaveWayAt === undefined)
          return handover.inviteNext(encounter.choice.by, rules.tillsToInvite(encounter))
        isLeaving = true
        isLeaving = await handover.accept(encounter.theirs).catch((error: unknown) => {
          isLeaving = false
          throw error
        })
      },
    },
  )
  const responder = openResponder(log, respond)

  return {
    async untilFree() {
      await keys.ensureTillKey()
      aim()
      await neighbours.listenOnceMore()
      looking.begin()
      await isStarting.changed(true, signal)
      signal.throwIfAborted()
    },

    vouch: user =>
      void keys.vouch(user).catch((err: unknown) => {
        log.info({ 'event.action': 'not-vouched', err }, 'could not vouch for this till at this sign-in')
      }),

    async choose({ keep, ...admin }) {
      const key = await keys.adminKey(admin)
      if (!encounter || isLeaving) throw refused('no-second-cluster')
      const decision = rules.decisionIn(encounter, keep === 'this', handover.exchangeKey)
      const signature = signatureOf('choice', rules.textOf(decision), key)
      encounter.choice = { ...decision, userKey: publicHalfOf(key), signature, by: admin.username }
      log.warn(
        { 'event.action': 'cluster-chosen', 'user.name': admin.username, keep },
        'an admin chose a cluster',
      )
      await looking.look()
    },

    close() {
      responder.close()
      void looking.close()
    },
  }
}
