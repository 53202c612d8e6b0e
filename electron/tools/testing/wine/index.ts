/** Runs the Windows package under Wine, for the files named `*.wine.test.ts`. */
import { afterAll, beforeAll, describe, inject } from 'vitest'
import { Windows } from './windows'

export { startTill, type WineTill } from './till'
export { Windows }

/** A group of tests that share a fresh Windows environment. Without Wine they are skipped, with the reason in the title. */
export function describeOnWindows(title: string, tests: (windows: Windows) => void): void {
  const wine = inject('wine')
  describe.skipIf('missing' in wine)('missing' in wine ? `${title} (${wine.missing})` : title, () => {
    const windows = new Windows()
    beforeAll(() => windows.create())
    afterAll(() => windows.remove())
    tests(windows)
  })
}
