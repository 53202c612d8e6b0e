import { setTimeout as pause } from 'node:timers/promises'
import type { Connection } from '../../cluster/etcd/model'
import { put } from '../../cluster/etcd/txn'
import { keyspace } from '../../data/keyspace'
import type { Random } from '../../services/demo/venue/random'
import { startStandIn } from '../../services/stripe/stand-in'
import { checkStripe, type StripeExcuses, stripeFigures } from './checker/stripe'
import { applied, type ChaosKeyspace } from './checker/world'
import { operationsAtStripe } from './till/operations/at-stripe'
import type { ChaosStandIn } from './till/window'

const dayMs = 86_400_000
/** How often a card is presented at the waiting readers. */
const turnMs = 50
/** Operations at Stripe keep pace with the payments, so that a slow machine is not swamped with faults. */
const operationsPerIntent = 2
const roundsAtMost = 8

/** How a till reaches the stand-in. */
export interface StripeAccess {
  url: string
  key: string
}

/** Starts a stand-in for Stripe that outlives the tills and their cluster, and allows the venue to connect to it. */
export async function openStripe(connection: Connection, now = Date.now) {
  let aheadMs = 0
  const started = await startStandIn({ now: () => now() + aheadMs, country: 'IE', limitsRate: false })
  const standIn: ChaosStandIn = { ...started, disputed: new Map(), faults: [] }
  const { stripeProof } = keyspace.config
  const proof = put(stripeProof.key(), stripeProof.encode({ at: new Date(now()).toISOString() }))
  await connection.txn({ compare: [], success: [proof] })
  let playing: NodeJS.Timeout | undefined

  async function readWorld(): Promise<ChaosKeyspace> {
    const world: ChaosKeyspace = new Map()
    for await (const { revision, kvs } of connection.pages(''))
      applied(world, { revision, at: 0, changes: kvs.map(kv => ({ ...kv, leaseId: undefined })) })
    return world
  }

  return {
    standIn,
    access: { url: standIn.url, key: standIn.addKey({ mode: 'live' }) } satisfies StripeAccess,
    /** Plays the customers at the readers, the banks and Stripe's faults, until `settle` is called. */
    play(random: Random): void {
      let played = 0
      playing = setInterval(() => {
        for (const { id, action } of standIn.readers())
          if (action?.status === 'in_progress') standIn.present(id, random.below(8) ? 'good' : 'declined')
        if (random.below(5) > 0 || played >= operationsPerIntent * standIn.intents().length) return
        played++
        const { can, run } = random.weighted(operationsAtStripe, ({ weight }) => weight)
        if (can({ standIn, random })) void run({ standIn, random })
      }, turnMs)
    },
    /**
     * Ends Stripe's faults, and lets a day pass there so that it forgets its idempotency keys. Then the tills finish their
     * work, which can take several rounds.
     * @returns the differences that remain between Stripe and the orders
     */
    async settle(round: () => Promise<unknown>, excuses: StripeExcuses = {}) {
      clearInterval(playing)
      for (const end of standIn.faults) end()
      standIn.holdRefunds(false)
      // Requests that are still under way must not outlive their keys.
      if (playing) await pause(2_000)
      aheadMs += dayMs + 1_000
      for (let rounds = 1; ; rounds++) {
        await round()
        const seen = { intents: standIn.intents(), refunds: standIn.refunds(), disputed: standIn.disputed }
        const violations = checkStripe(seen, await readWorld(), excuses)
        if (violations.length === 0 || rounds === roundsAtMost)
          return { violations, figures: stripeFigures(seen) }
      }
    },
    async [Symbol.asyncDispose]() {
      clearInterval(playing)
      await standIn.close()
    },
  }
}
