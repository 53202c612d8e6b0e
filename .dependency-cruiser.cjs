/** The layers of `electron/`, from top to bottom. Imports may only point downwards. The entry files are above all layers. */
const layers = [
  'tools',
  'hosts',
  'application',
  'services',
  'terminal',
  'checks',
  'data',
  'cluster',
  'platform',
]

const forHosts = [
  'electron/application/router',
  'electron/application/startup',
  'electron/application/web/serving',
  'electron/cluster/data-folder',
  'electron/hosts/launch',
]

/**
 * The folders that each folder or entry file may import, within the layer order. All of them may import `shared/`, which
 * imports nothing else. Tests may import anything, and nothing may import a test.
 */
const mayImport = {
  'electron/platform': [],
  'electron/cluster/etcd': [],
  'electron/cluster/background-job.ts': ['electron/cluster/etcd/model.ts'],
  'electron/cluster/data-folder': ['electron/cluster/etcd'],
  'electron/cluster/node-agent': ['electron/cluster'],
  'electron/data/keyspace': ['electron/cluster/etcd/model.ts'],
  'electron/data/replica': ['electron/cluster/etcd', 'electron/data/keyspace'],
  'electron/data/warehouse': ['electron/cluster/etcd', 'electron/data'],
  'electron/checks/audit': ['electron/cluster/etcd', 'electron/data/keyspace'],
  // The report check reads the reports to compare results, but reuses none of their calculations.
  'electron/checks/report-check': [
    'electron/cluster/etcd',
    'electron/data/keyspace',
    'electron/data/warehouse/read-now.ts',
    'electron/data/warehouse/reports/read.ts',
    'electron/data/warehouse/store.ts',
    'electron/data/warehouse/summary/workbook.ts',
    'electron/data/warehouse/venue-days.ts',
  ],
  'electron/terminal': [
    'electron/cluster/background-job.ts',
    'electron/cluster/etcd',
    'electron/cluster/node-agent/index.ts',
    'electron/data/keyspace',
    'electron/data/replica',
  ],
  'electron/services': [
    'electron/checks/audit',
    'electron/cluster/background-job.ts',
    'electron/cluster/data-folder',
    'electron/cluster/etcd',
    'electron/cluster/node-agent/index.ts',
    'electron/data',
    'electron/terminal',
    'resources/demo',
  ],
  'electron/application/capabilities': [
    'electron/cluster/data-folder',
    'electron/cluster/etcd',
    'electron/services',
    'electron/terminal',
  ],
  'electron/application/router': [
    'electron/application/capabilities',
    'electron/cluster/etcd/model.ts',
    'electron/cluster/node-agent/index.ts',
    'electron/data/replica',
    'electron/services',
    'electron/terminal',
  ],
  'electron/application/web': [
    'electron/application/capabilities',
    'electron/application/router',
    'electron/data/replica',
    'electron/services',
    'electron/terminal',
  ],
  'electron/application/startup': [
    'electron/application',
    'electron/cluster/background-job.ts',
    'electron/cluster/data-folder',
    'electron/cluster/etcd',
    'electron/cluster/node-agent/index.ts',
    'electron/data/keyspace',
    'electron/data/replica',
    'electron/services',
    'electron/terminal',
  ],
  // The launcher parses the command line, including the cluster connection flags.
  'electron/hosts/launch': [
    'electron/application/startup',
    'electron/application/web/serving',
    'electron/cluster/data-folder',
    'electron/cluster/etcd/access',
  ],
  'electron/hosts/browser': forHosts,
  'electron/hosts/desktop': [...forHosts, 'resources/icons'],
  'electron/hosts/cli': [
    // `prove-payments` starts a temporary venue without a data folder, so it does not go through the launcher.
    'electron/application/startup/payment-test/index.ts',
    'electron/checks',
    'electron/cluster/data-folder',
    'electron/cluster/etcd',
    'electron/cluster/node-agent/index.ts',
    'electron/data',
    'electron/hosts/launch',
    'electron/services',
    'electron/terminal',
  ],
  'electron/main.ts': [...forHosts, 'electron/hosts/desktop'],
  'electron/host.ts': ['electron/hosts/browser'],
  'electron/command.ts': [
    'electron/cluster/data-folder',
    'electron/hosts/browser',
    'electron/hosts/cli',
    'electron/hosts/launch/flags.ts',
  ],
  'electron/preload.ts': [],
  // The tools test, measure and package the product using the same Electron as `npm start`.
  'electron/tools': ['electron/', 'resources/start'],
  'electron/tools/packaging': [
    'electron/cluster/data-folder',
    'electron/cluster/etcd/local',
    'resources/start',
  ],
  'renderer/transport': [],
  'renderer/ui': ['renderer/transport'],
  'renderer/seat-plan': [],
  'renderer/stores': ['renderer/seat-plan', 'renderer/transport'],
  'renderer/seat-map': ['renderer/seat-plan', 'renderer/stores', 'renderer/ui'],
  // `renderer/sale` renders nothing, so it imports only text and date formatting from `ui`.
  'renderer/sale': [
    'renderer/seat-plan',
    'renderer/stores',
    'renderer/transport',
    'renderer/ui/dates.ts',
    'renderer/ui/text',
  ],
  'renderer/declared': ['renderer/stores', 'renderer/ui'],
  'renderer/features': [
    // The gallery's examples show the demo's drawings.
    'resources/demo/pictures',
    'renderer/declared',
    // A rule below ensures that only a feature's `gallery.ts` imports the gallery.
    'renderer/gallery',
    'renderer/sale',
    'renderer/seat-map',
    'renderer/seat-plan',
    'renderer/stores',
    'renderer/transport',
    'renderer/ui',
  ],
  'renderer/app': [
    'renderer/declared',
    'renderer/features',
    'renderer/stores',
    'renderer/transport',
    'renderer/ui',
  ],
  'renderer/main.ts': ['renderer/app', 'renderer/start.tsx', 'renderer/transport', 'renderer/ui'],
  'renderer/audience.tsx': ['renderer/app', 'renderer/features/audience', 'renderer/ui'],
  'renderer/phone.tsx': ['renderer/app', 'renderer/features/door', 'renderer/transport', 'renderer/ui'],
  'renderer/shop.tsx': ['renderer/features/shop'],
  'renderer/start.tsx': [
    'renderer/app',
    'renderer/stores',
    'renderer/sale',
    'renderer/transport',
    'renderer/ui',
  ],
  'renderer/gallery': ['renderer/'],
  'renderer/testing': ['renderer/'],
}

/**
 * The order of capabilities in `electron/services` and `renderer/features`, lowest first. A capability may import only
 * those listed before it. To invert a dependency, a service offers a subscription and a feature offers a slot.
 */
const capabilityOrder = {
  'electron/services': [
    ...['settings', 'branding', 'users', 'halls', 'orders', 'codes', 'customers'],
    ...['drawers', 'selling', 'paper', 'stripe', 'cards', 'door'],
    ...['events', 'moves', 'house-seats', 'cancelling', 'demo', 'training', 'imports'],
    ...['reports', 'mail', 'notifications', 'waiting', 'accounts', 'payments', 'payment-test'],
    ...['backups', 'cluster', 'tills', 'computers', 'logs'],
    ...['promoters', 'audience', 'api', 'shop'],
    ...['pick-ups', 'packs', 'seasons', 'donors'],
  ],
  'renderer/features': [
    ...[
      'settings',
      'branding',
      'users',
      'halls',
      'codes',
      'donors',
      'customers',
      'paper',
      'payments',
      'stripe',
      'cards',
      'drawers',
      'door',
    ],
    ...['selling', 'orders', 'online-shop', 'events', 'moves', 'cancelling', 'demo', 'training'],
    ...['reports', 'mail', 'notifications', 'waiting'],
    ...['computers', 'cluster', 'backups', 'tills', 'logs'],
    ...['promoters', 'audience', 'api', 'pick-ups', 'house-seats', 'packs', 'seasons', 'imports'],
    ...['shop', 'tonight', 'help'],
  ],
}

/** Packages that only the listed modules may import. */
const packageHomes = {
  electron: ['electron/main.ts', 'electron/preload.ts', 'electron/hosts/desktop'],
  // Benchmarks compare our client with plain etcd3. The chaos test uses etcd3 for its independent watch and for faults
  // that need admin calls. Tests use it to create etcd users, which the application never does.
  etcd3: ['electron/cluster/etcd', 'electron/tools/bench', 'electron/tools/chaos', 'electron/tools/testing'],
  '@duckdb': ['electron/data/warehouse'],
  koffi: ['electron/platform/os/windows', 'electron/tools/testing'],
  ws: [
    'electron/hosts/browser',
    'electron/application/web',
    'electron/application/router',
    'electron/tools/testing',
  ],
  'pino(-roll)?': [
    'electron/platform/processes',
    'electron/platform/logging',
    'electron/hosts/cli',
    'electron/tools',
  ],
  'react(-dom)?': ['renderer'],
}

const test = '\\.test\\.tsx?$'
/** Returns a pattern that matches either everything in a folder or a single file. */
const pattern = path => `^${path.replaceAll('.', '\\.')}${/(\.tsx?|\/)$/.test(path) ? '' : '/'}`

const downwards = layers.slice(1).map((layer, n) => ({
  name: `electron/${layer} imports no layer above it`,
  severity: 'error',
  from: { path: `^electron/${layer}/`, pathNot: test },
  to: { path: `^electron/(${layers.slice(0, n + 1).join('|')})/` },
}))

const rows = Object.entries(mayImport).map(([layer, allowed]) => ({
  name: `${layer} imports only what it may`,
  severity: 'error',
  from: { path: pattern(layer), pathNot: test },
  to: {
    path: '^(electron|renderer|e2e|resources)/',
    pathNot: [layer, ...allowed, ...(layer.startsWith('electron/') ? ['electron/platform'] : [])].map(
      pattern,
    ),
  },
}))

/** A service's `index.ts` is its public API. A feature's `index.ts` is in the initial bundle, so it must not export screens. */
const entryPoints = { 'electron/services': 'index\\.ts$', 'renderer/features': '' }

const capabilityRules = Object.entries(capabilityOrder).flatMap(([home, names]) => [
  ...names.map((name, n) => ({
    name: `${home}/${name} imports only lower capabilities`,
    severity: 'error',
    from: { path: `^${home}/${name}/`, pathNot: test },
    to: {
      path: `^${home}/`,
      pathNot: [
        `^${home}/${name}/`,
        ...names.slice(0, n).map(lower => `^${home}/${lower}/${entryPoints[home]}`),
      ],
    },
  })),
  {
    name: `every part of ${home} has its position`,
    severity: 'error',
    from: { path: `^${home}/`, pathNot: `^${home}/(${names.join('|')})/` },
    to: {},
  },
])

const packages = Object.entries(packageHomes).map(([name, homes]) => ({
  name: `${name} is imported only in ${homes.join(', ')}`,
  severity: 'error',
  from: { path: '^(electron|renderer|shared)/', pathNot: [...homes.map(pattern), test] },
  to: { path: `(^|/)node_modules/${name}/` },
}))

/** @type {import('dependency-cruiser').IConfiguration} */
module.exports = {
  forbidden: [
    ...downwards,
    ...rows,
    ...capabilityRules,
    ...packages,
    {
      name: 'every part has its row in the table',
      severity: 'error',
      from: {
        path: '^(electron|renderer)/',
        pathNot: [...Object.keys(mayImport).map(pattern), test],
      },
      to: { path: '^(electron|renderer|shared|node_modules)/' },
    },
    {
      name: 'shared imports nothing above it',
      severity: 'error',
      from: { path: '^shared/' },
      to: { path: '^(electron|renderer|e2e|resources)/' },
    },
    {
      name: 'shared and renderer run without Node',
      severity: 'error',
      from: { path: '^(shared|renderer)/', pathNot: test },
      to: { dependencyTypes: ['core'] },
    },
    {
      name: 'exports take no words from screens',
      severity: 'error',
      from: { path: '^shared/languages/\\w+/exports/' },
      to: { path: '^shared/languages/\\w+/(?!exports/)' },
    },
    {
      name: 'only the gallery’s states import the gallery',
      severity: 'error',
      from: { path: '^renderer/features/', pathNot: '/gallery\\.ts$' },
      to: { path: '^renderer/gallery/' },
    },
    {
      name: 'logging is handed in',
      severity: 'error',
      from: {
        path: '^electron/',
        pathNot: [
          '^electron/(platform/logging|hosts/launch|hosts/cli|tools)/',
          '^electron/(main|cluster/node-agent/keeper)\\.ts$',
          test,
        ],
      },
      to: { path: '^electron/platform/logging/', dependencyTypesNot: ['type-only'] },
    },
    {
      name: 'only tests and tools import the testing tools',
      severity: 'error',
      from: { pathNot: ['^electron/tools/', '^e2e/', test] },
      to: { path: '^electron/tools/testing/' },
    },
    {
      name: 'nothing imports a test',
      severity: 'error',
      from: {},
      to: { path: test },
    },
    {
      name: 'no circle of imports, not even of types',
      severity: 'error',
      from: {},
      to: { circular: true },
    },
    {
      name: 'every import leads somewhere',
      severity: 'error',
      from: {},
      to: { couldNotResolve: true },
    },
  ],
  options: {
    tsPreCompilationDeps: true,
    doNotFollow: { path: 'node_modules' },
    enhancedResolveOptions: {
      exportsFields: ['exports'],
      conditionNames: ['import', 'node', 'default', 'types'],
      extensions: ['.ts', '.tsx', '.d.ts', '.mjs', '.js', '.json'],
    },
  },
}
