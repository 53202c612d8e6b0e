import { seededRandom } from '../../../services/demo/venue/random'
import { ensureBuilt } from '../../testing/built'
import { Site } from '../../testing/computers/site'
import { builtWithEdits } from '../mutants/edits'
import { type DisasterName, disasters } from '.'
import { Scene, Violation } from './scene'

interface DisasterOptions {
  seed: number
  mutant?: string | undefined
  signal?: AbortSignal | undefined
  onProgress?: ((sentence: string) => void) | undefined
}

export interface DisasterResult {
  disaster: DisasterName
  seed: number
  seconds: number
  orders?: number
  conflicts?: number
  violations: { rule: string; about: string }[]
}

/** Plays a disaster on simulated computers that run the built application. @throws if a step never finishes */
export async function runDisaster(disaster: DisasterName, options: DisasterOptions): Promise<DisasterResult> {
  const { seed, mutant, signal, onProgress } = options
  await ensureBuilt()
  using site = new Site(mutant ? { script: await builtWithEdits(), env: { CAMPAIGN_MUTANT: mutant } } : {})
  using scene = new Scene(site, seed, seededRandom(seed, disaster), sentence => {
    signal?.throwIfAborted()
    onProgress?.(sentence)
  })
  const began = performance.now()
  const outcome = await disasters[disaster](scene).catch((error: unknown) => {
    if (!(error instanceof Violation)) throw error
    return { violations: [{ rule: error.rule, about: error.message }] }
  })
  return {
    disaster,
    seed,
    seconds: Math.round((performance.now() - began) / 1_000),
    violations: [],
    ...outcome,
  }
}
