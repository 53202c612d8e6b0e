import { type ChaosRecord, isKind } from '../checker/world'
import type { ChaosOptions, Restore } from '../options'
import type { RestoredCluster } from './cluster'
import type { ChaosShop } from './shop'
import type { RestoreTestTill } from './tills'

/** The environment that a restore scenario runs in. */
export interface RestoreTestContext extends Pick<ChaosOptions, 'faults'> {
  cluster: RestoredCluster
  tills: readonly [RestoreTestTill, ...RestoreTestTill[]]
  shop: ChaosShop
  /** The number of orders to create in each selling period. */
  orders: number
  /** Records that a fault is being injected now. */
  strike(name: string): void
  /** Waits until all these conditions hold. If any of them times out, the run is void. */
  until(wanted: CoverageGoals): Promise<void>
}
type CoverageGoals = Record<string, () => boolean>

/** The keys of one kind in the observer's current view. */
export const stored = ({ cluster }: RestoreTestContext, kind: string): ChaosRecord[] =>
  [...cluster.world].flatMap(([key, one]) => (isKind(kind, key) ? one : []))

/** Returns a predicate that checks whether a count has grown since this call. */
export function grows(count: () => number, by = 1): () => boolean {
  const from = count()
  return () => count() >= from + by
}

/** Returns a predicate that checks whether a key of this kind has been written since this call. */
const written = (stage: RestoreTestContext, kind: string) =>
  grows(() => Math.max(0, ...stored(stage, kind).map(({ revision }) => revision)))

/** Returns a predicate that checks whether a gift card or voucher has been used since this call. */
function codeUsed(stage: RestoreTestContext): () => boolean {
  const kinds = [written(stage, 'gift'), written(stage, 'voucher')]
  return () => kinds.some(isWritten => isWritten())
}

/** Runs one selling period. It ends after enough progress, not after a set time, so a busy machine just takes longer. */
export const sell = (stage: RestoreTestContext, more: CoverageGoals = {}) =>
  stage.until({
    'enough orders': grows(
      () => stored(stage, 'order').filter(({ value }) => !value.callId).length,
      stage.orders,
    ),
    'an order through the API': grows(
      () => stage.shop.calls.filter(({ orderIds }) => orderIds.size > 0).length,
    ),
    ...more,
  })

async function switchOn(till: RestoreTestTill): Promise<void> {
  await till.start()
  await till.ask('sell', undefined)
}

export const leftAlone = 'all tills but one killed'

/** The scenario for each kind of restore. It starts once the backup is old enough, and ends after more sales are made. */
export const courses: Record<Restore, (stage: RestoreTestContext) => Promise<void>> = {
  async 'all tills on'(stage) {
    const { cluster, tills, shop, strike, until } = stage
    const restoreEpoch = () =>
      stored(stage, 'era')[0]?.value as { round?: { replayer?: string }; outcome?: unknown }
    await cluster.restore('all tills on', () => strike('restore with all tills on'))
    await until({ 'a replay': () => stored(stage, 'recovered').length >= stage.orders })
    const replayer = tills.find(({ id }) => id === restoreEpoch().round?.replayer)
    const fault = 'till killed in its replay'
    if (replayer && (stage.faults?.includes(fault) ?? true)) {
      strike(fault)
      await replayer.kill()
      await switchOn(replayer)
    }
    await until({ 'the end of the recovery': () => restoreEpoch().outcome !== undefined })
    await shop.repeatAnswered()
    await sell(stage)
  },

  async 'one till away'(stage) {
    const { cluster, shop, strike } = stage
    const [away, ...others] = stage.tills
    strike(leftAlone)
    await Promise.all(others.map(till => till.kill()))
    await sell(stage, { 'a code used': codeUsed(stage), 'a drawer used': written(stage, 'drawer') })
    const seat = await shop.orderSeat()
    await sell({ ...stage, orders: 1 })
    strike('restore with one till away')
    await away.kill()
    await cluster.restore('one till away', () => {})
    await Promise.all(others.map(switchOn))
    await shop.repeatAnswered()
    await seat.sellAgain()
    await sell(stage, { 'a code used': codeUsed(stage) })
    strike('a till returns')
    await switchOn(away)
    seat.resume()
    await shop.repeatAnswered()
    await sell(stage)
  },
}
