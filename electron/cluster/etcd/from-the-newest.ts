import { ClusterFailure } from './model'

const triesAtMost = 3

/** Runs a long read of the newest revision, and begins it again if *Make room* deletes that revision meanwhile. */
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
