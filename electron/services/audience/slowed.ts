import { isRefusal } from '#shared/contract/refusals'
import type { KioskDependencies } from './parts'
import type { Visit } from './visit'

/**
 * Slows down a device in the network that tries too often. The foyer's screen is never slowed as a whole, because one
 * prankster would lock out everybody behind them.
 * @param how.counts whether every try counts, or only those that are refused in a row
 * @param how.about what is guessed, if that is to be slowed wherever it is tried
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
