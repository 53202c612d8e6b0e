import { defineConfig } from 'vitest/config'
import { BaseSequencer, type TestSpecification } from 'vitest/node'

// Tests never accept connections from phones, customers or programs outside this computer.
process.env.TICKETCD_SERVE_AT = '127.0.0.1'
// Only the computers of a simulated site broadcast, inside their network namespaces.
process.env.TICKETCD_DISCOVERY = 'off'

const chaos = 'electron/tools/chaos/**/*.{etcd,long}.test.ts'
/** The single-node tests that `npm test` runs. All others belong to `npm run test:long`. */
const engine = [
  'cluster/etcd/*/*',
  'data/replica/*',
  'terminal/*',
  'checks/audit/audit-keyspace',
  'services/selling/{selling,unknown-after}',
  'services/selling/baskets/{baskets,dead-lease}',
  'services/selling/changes/refund-limits',
  'services/selling/journal/cut-short',
  'services/selling/{places,time}/*',
  'tools/order-model',
].map(name => `electron/${name}.etcd.test.ts`)
/** The unit tests that take ten seconds or more per file. They belong to `npm run test:long`. */
const slowUnits = [
  'electron/cluster/data-folder/data-folder.test.ts',
  'electron/hosts/cli/run.test.ts',
  'electron/services/demo/venue/demo.test.ts',
  'electron/services/orders/write-order.test.ts',
  'electron/services/paper/{drawing/paper,printer/printer}.test.ts',
  'resources/start/{start,boundaries}.test.mjs',
  'shared/imports/file/unknown-headings.test.ts',
]
const named = (suffix: string) => `{shared,electron,renderer,resources,e2e}/**/*.${suffix}.test.ts`
/** Operations that normally take milliseconds can take seconds on a busy machine. */
const expect = { poll: { timeout: 15_000 } }
const seeded = 'electron/tools/testing/seed-each-test.ts'

/** Small files that take a long time. On a fresh checkout, vitest would run the largest files first and these last. */
const slow = /(cluster-went-back|released-folders|packed)\.\w+\.test\.ts$/

/** Runs the slow files first, so that no worker is still busy with a slow file while the others are idle. */
class SlowestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const rank = ({ moduleId }: TestSpecification) => (slow.test(moduleId) ? 0 : 1)
    return (await super.sort(files)).sort((a, b) => rank(a) - rank(b))
  }
}

const withNodeOnly = (name: string, include: string[], exclude: string[] = []) => ({
  test: {
    name,
    include,
    exclude: [...exclude, '**/node_modules/**'],
    // Starting a process for each small file would take longer than the tests themselves.
    isolate: false,
    setupFiles: seeded,
    expect,
    testTimeout: 30_000,
  },
})

/** A project whose workers each have one real etcd node (electron/tools/testing/worker-cluster.ts). */
const withEtcd = (name: string, groupOrder: number, include = [named(name)], exclude: string[] = []) => ({
  test: {
    name,
    include,
    exclude: [...exclude, chaos, '**/node_modules/**'],
    // Each worker loads the application's modules once, and starts its node once.
    isolate: false,
    globalSetup: 'electron/tools/testing/clusters-folder.ts',
    setupFiles: [seeded, 'electron/tools/testing/etcd-file.ts'],
    // These tests mostly wait for a lease, a deadline or a process.
    maxWorkers: 3,
    sequence: { groupOrder },
    expect,
    testTimeout: 180_000,
    hookTimeout: 180_000,
  },
})

/** A test file's suffix or folder determines its project. resources/start/tiers.mjs defines when each project runs. */
export default defineConfig({
  test: {
    sequence: { sequencer: SlowestFirst },
    globalSetup: 'electron/tools/testing/seed.ts',
    // Each run would otherwise compile the whole application again.
    experimental: { fsModuleCache: true },
    projects: [
      // `npm test` runs these three projects.
      withNodeOnly(
        'unit',
        ['{shared,electron,renderer,resources,e2e}/**/*.test.{ts,tsx,mjs}'],
        [named('{alone,etcd,long,built,wine,soak}'), ...slowUnits],
      ),
      // For files that need a fresh process.
      { test: { name: 'alone', include: [named('alone')], setupFiles: seeded, testTimeout: 30_000 } },
      withEtcd('engine', 1, engine),

      // `npm run test:long` runs these six projects.
      withNodeOnly('slow', slowUnits),
      withEtcd('etcd', 1, [named('etcd')], engine),
      // Tests that involve several nodes, killed processes, sweeps or mail servers.
      withEtcd('long', 2),
      // Chaos tests run alone, because they get too little done on a busy machine.
      {
        test: {
          name: 'chaos',
          include: [chaos],
          setupFiles: seeded,
          maxWorkers: 1,
          sequence: { groupOrder: 3 },
          hookTimeout: 60_000,
        },
      },
      // These tests build the application, then start that build.
      {
        test: {
          name: 'built',
          include: [named('built')],
          setupFiles: seeded,
          expect,
          maxWorkers: 2,
          sequence: { groupOrder: 4 },
          testTimeout: 60_000,
          hookTimeout: 180_000,
        },
      },
      // These tests start the Windows package under Wine (electron/tools/testing/wine).
      {
        test: {
          name: 'wine',
          include: [named('wine')],
          globalSetup: 'electron/tools/testing/wine/global-setup.ts',
          setupFiles: seeded,
          expect,
          maxWorkers: 2,
          sequence: { groupOrder: 5 },
          testTimeout: 600_000,
          hookTimeout: 300_000,
        },
      },

      // `npm run soak` runs this project, and also runs all the others with a fresh seed.
      withEtcd('soak', 6),
    ],
  },
})
