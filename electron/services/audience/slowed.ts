import { isRefusal } from '#shared/contract/refusals'
import type { KioskDependencies } from './parts'
import type { Visit } from './visit'

/**
 * Throttles a network device that makes too many attempts. The foyer kiosk is never throttled as a whole, because one
 * prankster would lock out the whole queue.
 * @param how.counts whether to count every attempt or only consecutive failures
 * @param how.about the target being guessed, if it should be throttled across all devices
 * @throws Refusal `SIGN_IN_PAUSED`
 */
export async function slowed<T>(
  { pauses }: Pick<KioskDependencies, 'pauses'>,
  { origin }: Visit,
  how: { of: string; counts: 'all' | 'refused'; about?: string },
  work: () => Promise<T>,
): Promise<T> {
  const who = how.about ?? (origin.at === 'network' ? origin.address : undefined)
  if (who === undefined) return work()
  const key = `${how.of} ${who}`
  pauses.check(key)
  try {
    const done = await work()
    if (how.counts === 'all') pauses.failed(key)
    else pauses.succeeded(key)
    return done
  } catch (error) {
    if (isRefusal(error)) pauses.failed(key)
    throw error
  }
}
