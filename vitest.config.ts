import { defineConfig } from 'vitest/config'
import { BaseSequencer, type TestSpecification } from 'vitest/node'

/**
 * Tests that start processes, cut connections and wait for elections get one retry on CI, whose machines are shared.
 * The reporter names retried tests. Local runs have no retry.
 */
const retry = process.env.CI ? 1 : 0

/**
 * A test file's suffix or folder decides its project:
 * - `unit` needs only Node.
 * - `alone` is the same, for a file that needs a process which no other test has used.
 * - `etcd` runs against real etcd processes, one single-node cluster per worker (electron/testing/worker-cluster.ts).
 * - `campaign` also uses real etcd. It runs alone, because a campaign gets too little done on a busy machine.
 * - `built` builds the application, then starts that build.
 */
const campaign = 'electron/lab/campaign/**/*.etcd.test.ts'

/** Small files that run long. On a fresh checkout, vitest would run the largest files first and these last. */
const long = /(cut-short|cluster-went-back|released-folders|packed)\.(etcd|built)\.test\.ts$/

/** Begins with the long files, so that no worker finishes one of them while the others are idle. */
class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const rank = ({ moduleId }: TestSpecification) => (long.test(moduleId) ? 0 : 1)
    return (await super.sort(files)).sort((a, b) => rank(a) - rank(b))
  }
}

export default defineConfig({
  test: {
    sequence: { sequencer: LongestFirst },
    projects: [
      {
        test: {
          name: 'unit',
          include: ['{shared,electron,renderer,resources,e2e}/**/*.test.{ts,tsx,mjs}'],
          exclude: ['**/*.{etcd,built,alone}.test.ts', '**/node_modules/**'],
          // A process for each of eighty small files takes longer than all their tests.
          isolate: false,
          testTimeout: 30_000,
        },
      },
      { test: { name: 'alone', include: ['electron/**/*.alone.test.ts'], testTimeout: 30_000 } },
      {
        test: {
          name: 'etcd',
          include: ['electron/**/*.etcd.test.ts'],
          exclude: [campaign, '**/node_modules/**'],
          // Each worker loads the application's modules once, and starts its etcd node once.
          isolate: false,
          globalSetup: 'electron/testing/clusters-folder.ts',
          setupFiles: 'electron/testing/etcd-file.ts',
          // These tests mostly wait for a lease, a deadline or a process.
          maxWorkers: 3,
          sequence: { groupOrder: 1 },
          // A watch delivers a change in milliseconds, but can take seconds on a busy machine.
          expect: { poll: { timeout: 15_000 } },
          testTimeout: 60_000,
          hookTimeout: 60_000,
          retry,
        },
      },
      {
        test: {
          name: 'campaign',
          include: [campaign],
          maxWorkers: 1,
          sequence: { groupOrder: 2 },
          hookTimeout: 60_000,
          retry,
        },
      },
      {
        test: {
          name: 'built',
          include: ['electron/**/*.built.test.ts'],
          maxWorkers: 2,
          sequence: { groupOrder: 3 },
          testTimeout: 60_000,
          hookTimeout: 180_000,
          retry,
        },
      },
    ],
  },
})
