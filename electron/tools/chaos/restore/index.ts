import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { seededRandom } from '../../../services/demo/venue/random'
import { sharedNow } from '../../bench/clock'
import { audit } from '../aftermath'
import { Belongings } from '../belongings'
import type { ChaosOptions, Restore } from '../options'
import { type ChaosResult, resultOf } from '../result'
import type { Struck } from '../strike'
import { openStripe } from '../stripe'
import { openVenue, requireShifts } from '../venue'
import { checkRestores } from './checker'
import { erasedIn, journalViolations } from './checker/people'
import { startRestoredCluster } from './cluster'
import { courses, grows, leftAlone, type RestoreTestContext, sell, stored } from './course'
import { startMailSink } from './mail-sink'
import { fewCustomers } from './operations'
import { openShop } from './shop'
import { createTill } from './tills'

/** Two selling periods precede the first restore. */
const stretchesOf: Record<Restore, number> = { 'all tills on': 1, 'one till away': 3 }
const waitsMs = 120_000
const waitsForEachOrderMs = 1_000
/** A till rewrites its journals half a second after an erasure, but this can be slow on a busy machine. */
const forgetsWithinMs = 90_000

/** Restores a backup while tills are selling, and checks the history. @throws Error if the chaos test itself could not run. */
export async function runRestores(options: ChaosOptions, restores: readonly Restore[]): Promise<ChaosResult> {
  const { seed, mutant, signal, windows = 3, thinkMs = 150, onProgress } = options
  const began = performance.now()
  const seconds = () => (performance.now() - began) / 1_000
  const tell = (what: string) => onProgress?.(`${Math.round(seconds())} s: ${what}`)
  await using stack = new Belongings()
  const folder = await mkdtemp(join(tmpdir(), 'box-office-campaign-'))
  stack.use({ [Symbol.asyncDispose]: () => rm(folder, { recursive: true, force: true, maxRetries: 5 }) })
  const { port, mails } = stack.use(await startMailSink())
  const cluster = stack.use(await startRestoredCluster(folder, options.nodes))
  const { direct, endpoints, namespace, ages, world } = cluster
  await openVenue(direct, options.orders)
  await requireShifts(direct)
  const stripe = stack.use(await openStripe(direct))

  const settings = { endpoints, namespace, seed, mutant, windows, thinkMs, stripe: stripe.access }
  const tillOf = async (n: number) =>
    stack.use(await createTill(folder, { ...settings, id: `T${String(n).padStart(2, '0')}` }))
  const first = await tillOf(1)
  const others = await Promise.all(Array.from({ length: options.terminals - 1 }, (_, n) => tillOf(n + 2)))
  const tills = [first, ...others] as const
  await Promise.all(tills.map(till => till.start()))
  await first.ask('useMailServer', port)
  const former = await first.ask('makeKey', 'Former shop')
  await cluster.observed()
  const shop = stack.use(
    openShop(await first.ask('makeKey', 'Shop'), tills, world, seededRandom(seed, 'shop')),
  )
  await Promise.all(tills.map(till => till.ask('sell', undefined)))
  stripe.play(seededRandom(seed, 'stripe'))
  tell(`${tills.length} tills sell on ${options.nodes} nodes, seed ${seed}`)

  const struck: Struck[] = []
  const voidBecause: string[] = []
  const stage: RestoreTestContext = {
    cluster,
    tills,
    shop,
    faults: options.faults,
    orders: Math.ceil(options.orders / restores.reduce((sum, one) => sum + stretchesOf[one], 2)),
    strike(name) {
      struck.push({ name, at: sharedNow() })
      tell(name)
    },
    async until(wanted) {
      const lacking = () => Object.keys(wanted).filter(name => !wanted[name]?.())
      const giveUpAt = performance.now() + waitsMs + stage.orders * waitsForEachOrderMs
      while (lacking().length > 0 && performance.now() < giveUpAt) await pause(50, undefined, { signal })
      voidBecause.push(...lacking().map(name => `it waited in vain for ${name}`))
    },
  }

  const living = () => stored(stage, 'user').filter(({ value }) => !value.erasedAt)
  await sell(stage, { customers: () => living().length >= fewCustomers })
  await cluster.backUp()
  tell('backup taken')
  await first.ask('revokeKey', former.key.keyId)
  const isSettled = grows(() => stored(stage, 'settlement').length)
  // Stop selling first, because a settlement rarely succeeds while tickets for its performance are being sold.
  await Promise.all(tills.map(till => till.ask('stop', undefined)))
  await first.ask('settle', undefined)
  await Promise.all(tills.map(till => till.ask('sell', undefined)))
  await sell(stage, {
    'an erasure': grows(() => erasedIn(world).length),
    'an e-mail': grows(() => mails.length),
    'a settlement': isSettled,
    'a Stripe payment': grows(() => stripe.standIn.intents().filter(one => one.amount_received).length),
    'a Z report': grows(() => stored(stage, 'closing').length),
  })
  shop.goOnWithRevoked(former)
  for (const restore of restores) await courses[restore](stage)

  await Promise.all([shop.close(), ...tills.map(till => till.ask('stop', undefined))])
  tell('every window is closed')
  const finishWork = () => Promise.all(tills.map(till => till.ask('finishStripeWork', undefined)))
  const atStripe = await stripe.settle(finishWork, { wasRestored: true })
  const journals = await journalsOf(stage)
  await Promise.all(tills.map(till => till.kill()))
  await cluster.observed()
  const attempts = (await Promise.all(tills.map(till => till.attempts()))).flat()
  const leftAloneAt = struck.filter(({ name }) => name === leftAlone).map(({ at }) => at)
  const outside = { calls: shop.calls, servedRevoked: shop.servedRevoked(), mails, leftAloneAt, journals }
  const violations = [
    ...checkRestores({ ages, attempts, ...outside }),
    ...atStripe.violations,
    ...(await audit(endpoints, namespace)).violations,
  ]
  const open = (kind: string) => stored(stage, kind).filter(({ value }) => !value.settled).length
  tell(
    `${shop.calls.length} calls, ${mails.length} e-mails, ${erasedIn(world).length} erasures; open are ${open('lost')} lost sales or steps and ${open('conflict')} conflicts`,
  )
  const orders = stored(stage, 'order').filter(({ value }) => value.status !== 'abandoned').length
  const revisions = ages.flatMap(({ steps }) => steps).length
  return resultOf(options, {
    orders,
    revisions,
    seconds: seconds(),
    struck,
    attempts,
    voidBecause,
    violations,
    stripe: atStripe.figures,
  })
}

/** Reads the tills' journals, after allowing time for the most recently erased customer to be removed from them. */
async function journalsOf({ tills, cluster }: RestoreTestContext): Promise<Map<string, string>> {
  await cluster.observed()
  for (const giveUpAt = performance.now() + forgetsWithinMs; ; await pause(500)) {
    const journals = new Map<string, string>()
    for (const till of tills) journals.set(till.id, await till.journals())
    const isClean = journalViolations(journals, erasedIn(cluster.world)).length === 0
    if (isClean || performance.now() > giveUpAt) return journals
  }
}
