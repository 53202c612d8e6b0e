import { ClusterFailure } from './model'

const triesAtMost = 3

/** Runs a long read at the latest revision. Restarts the read if *Reclaim space* compacts that revision in the meantime. */
export async function fromTheNewest<T>(read: () => Promise<T>, onAgain?: () => void): Promise<T> {
  for (let tries = 1; ; tries++) {
    try {
      return await read()
    } catch (error) {
      if (tries === triesAtMost || !(error instanceof ClusterFailure) || error.reason !== 'compacted')
        throw error
      onAgain?.()
    }
  }
}
