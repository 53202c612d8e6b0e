import { untilAnswered } from '../../cluster/etcd/until-answered'
import { hostOf } from '../../terminal/hosted'
import { ensureCollectSecret } from '../orders'
import { createSignInPauses } from '../users'
import type { KioskDependencies } from './parts'
import type { KioskService } from './service'

/**
 * Loads the kiosk on the first request from a page. Even if no page is open, any kiosk sales that an earlier run left
 * unfinished are resolved immediately, and reservations expire on time.
 */
export function keepWindow(till: Omit<KioskDependencies, 'pauses'>): () => Promise<KioskService> {
  const { replica, terminalId, clock, signal, log } = till
  const parts: KioskDependencies = {
    ...till,
    pauses: createSignInPauses(clock),
  }
  const load = () => import('./service')
  for (const { orderId, why, terminalId: servedAt } of replica.state.pickups.values())
    if (why !== 'not-printed' && hostOf(replica.state, servedAt) === terminalId)
      load()
        .then(({ clearUp }) => untilAnswered(() => clearUp(parts, orderId), { signal }))
        .catch((err: unknown) => {
          if (!signal.aborted)
            log.error({ 'event.action': 'pickup-left', 'order.id': orderId, err }, 'could not end a sale')
        })
  let loaded: Promise<KioskService> | undefined
  const audience = () => (loaded ??= load().then(({ createAudience }) => createAudience(parts)))
  const { terminals, reservations } = replica.state
  if (reservations.size > 0 && [...terminals.values()].some(({ hostedBy }) => hostedBy === terminalId))
    audience()
      .then(({ resume }) => untilAnswered(resume, { signal }))
      .catch((err: unknown) => {
        if (!signal.aborted)
          log.warn(
            { 'event.action': 'expiry-not-done', err },
            'customers’ reservations will remain until their seats are needed',
          )
      })
  return async () => {
    // Checked on every call, because a restored backup may predate the secret.
    await ensureCollectSecret(parts)
    return audience()
  }
}
