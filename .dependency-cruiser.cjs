/**
 * Who may import whom. Each folder or entry of `electron/` and `renderer/` names the others it may import; `shared/`
 * is open to all of them and imports nothing above it. Tests may import what they need, and nothing imports tests.
 */
const mayImport = {
  'electron/logging': [],
  // On Windows it starts a script of its own.
  'electron/platform': ['electron/own-process/child-command.ts'],
  'electron/files': [],
  'electron/installation': [],
  'electron/own-process': [],
  'electron/cluster': ['electron/files', 'electron/own-process'],
  'electron/keyspace': ['electron/cluster/model.ts'],
  'electron/data-folder': ['electron/cluster', 'electron/files'],
  'electron/replica': ['electron/cluster', 'electron/keyspace'],
  'electron/audit': ['electron/cluster', 'electron/keyspace', 'electron/own-process'],
  'electron/warehouse': ['electron/cluster', 'electron/keyspace', 'electron/own-process', 'electron/replica'],
  'electron/keeper': [
    'electron/cluster',
    'electron/data-folder',
    'electron/files',
    'electron/installation',
    'electron/logging',
    'electron/own-process',
    // It repeats its work, and tells its news, as a terminal does.
    'electron/replica/told-state.ts',
    'electron/terminal/clock.ts',
    'electron/terminal/background-job.ts',
  ],
  'electron/terminal': [
    'electron/cluster',
    'electron/keeper/index.ts',
    'electron/keyspace',
    'electron/replica',
  ],
  'electron/capabilities': [
    'electron/cluster',
    'electron/data-folder',
    'electron/services',
    'electron/terminal',
  ],
  'electron/services': [
    'electron/keeper/index.ts',
    'resources/demo',
    'electron/terminal',
    'electron/data-folder',
    'electron/audit',
    'electron/cluster',
    'electron/files',
    'electron/installation',
    'electron/keyspace',
    'electron/own-process',
    'electron/replica',
    'electron/warehouse',
  ],
  // The book-keeper reads the reports to compare them, but uses none of their arithmetic.
  'electron/book-keeper': [
    'electron/cluster',
    'electron/keyspace',
    'electron/warehouse/read-now.ts',
    'electron/warehouse/reports/read.ts',
    'electron/warehouse/store.ts',
    'electron/warehouse/summary/workbook.ts',
  ],
  'electron/router': [
    'electron/keeper/index.ts',
    'electron/capabilities',
    'electron/services',
    'electron/terminal',
    'electron/replica',
    'electron/cluster/model.ts',
  ],
  'electron/house-server': [
    // The audience's window is served with the browser host's parts.
    'electron/browser-host/access.ts',
    'electron/browser-host/keep-alive.ts',
    'electron/browser-host/serve-files.ts',
    'electron/browser-host/serve-sockets.ts',
    'electron/hosting/page-files.ts',
    'electron/capabilities',
    'electron/terminal',
    'electron/replica',
    'electron/router',
    'electron/services',
  ],
  'electron/app': [
    'electron/keeper/index.ts',
    'electron/hosting/page-files.ts',
    'electron/house-server',
    'electron/installation',
    'electron/cluster',
    'electron/data-folder',
    'electron/capabilities',
    'electron/terminal',
    'electron/keyspace',
    'electron/replica',
    'electron/router',
    'electron/services',
  ],
  // Hosting parses the command line, which includes the flags for reaching the cluster.
  'electron/hosting': [
    'electron/own-process/control.ts',
    'electron/installation',
    'electron/app',
    'electron/cluster/access',
    'electron/data-folder',
    'electron/logging',
  ],
  'electron/browser-host': [
    'electron/installation',
    'electron/app',
    'electron/data-folder',
    'electron/hosting',
    'electron/router',
  ],
  'electron/desktop': [
    'electron/app',
    'electron/data-folder',
    'electron/hosting',
    // For the exit status that tells the installed command to open the browser.
    'electron/installation',
    'electron/router',
    'resources/icons',
  ],
  'electron/host.ts': ['electron/browser-host'],
  'electron/command.ts': [
    'electron/browser-host',
    'electron/cli',
    'electron/data-folder',
    'electron/hosting/flags.ts',
    'electron/installation',
  ],
  'electron/packaging': [
    // The packages get the Electron that `npm start` runs.
    'resources/start',
    'electron/cluster/local',
    'electron/data-folder',
    'electron/files',
    'electron/installation',
    'electron/logging',
  ],
  'electron/main.ts': [
    'electron/app',
    'electron/data-folder',
    'electron/desktop',
    'electron/hosting',
    'electron/installation',
    'electron/logging',
    'electron/router',
  ],
  'electron/preload.ts': [],
  'electron/cli': [
    'electron/own-process/control.ts',
    'electron/keeper/index.ts',
    'electron/installation',
    'electron/book-keeper',
    'electron/audit',
    'electron/cluster',
    'electron/data-folder',
    'electron/terminal',
    // Commands read their flags as the hosts do.
    'electron/hosting/options.ts',
    // The self-test starts a till as the hosts do.
    'electron/hosting/flags.ts',
    'electron/hosting/launch.ts',
    'electron/keyspace',
    // The two commands that serve developers.
    'electron/lab/bench/index.ts',
    'electron/lab/campaign/index.ts',
    'electron/logging',
    // Import and export use the halls' service, which reads a replica.
    'electron/replica',
    'electron/services',
    'electron/warehouse',
  ],
  // The laboratory measures and breaks the product, so it may import all of it.
  'electron/lab': ['electron/'],
  // The tests of the packages start the Electron that `npm start` runs.
  'electron/testing': ['electron/', 'resources/start'],
  'renderer/transport': [],
  'renderer/ui': ['renderer/transport'],
  'renderer/seat-plan': [],
  'renderer/stores': ['renderer/seat-plan', 'renderer/transport'],
  'renderer/seat-map': ['renderer/seat-plan', 'renderer/stores', 'renderer/ui'],
  // `renderer/sale` draws nothing, so it imports only texts and date formats from `ui`.
  'renderer/sale': [
    'renderer/seat-plan',
    'renderer/stores',
    'renderer/transport',
    'renderer/ui/dates.ts',
    'renderer/ui/text',
  ],
  'renderer/declared': ['renderer/stores', 'renderer/ui'],
  'renderer/features': [
    'renderer/declared',
    // Only a feature's `gallery.ts` does; a rule below checks that.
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
 * The floors of `electron/services` and of `renderer/features`, from the ground up. A capability imports only those
 * before it. For what it needs from above, a service offers a subscription, and a feature a slot.
 */
const floors = {
  'electron/services': [
    ...['settings', 'users', 'halls', 'orders', 'codes', 'customers'],
    ...['drawers', 'selling', 'signing', 'paper', 'cards', 'door'],
    ...['events', 'moves', 'holds', 'cancelling', 'demonstration', 'training', 'imports'],
    ...['reports', 'mail', 'notifications', 'waiting', 'accounts'],
    ...['backups', 'cluster', 'tills', 'computers', 'logs'],
    ...['organisers', 'audience', 'api'],
    ...['pick-ups', 'packs', 'seasons'],
  ],
  'renderer/features': [
    ...['settings', 'users', 'halls', 'codes', 'customers', 'paper', 'cards', 'signing', 'drawers', 'door'],
    ...['selling', 'orders', 'events', 'moves', 'cancelling', 'demonstration', 'training'],
    ...['reports', 'mail', 'notifications', 'waiting'],
    ...['computers', 'cluster', 'backups', 'tills', 'logs'],
    ...['organisers', 'audience', 'api', 'pick-ups', 'holds', 'packs', 'seasons', 'imports'],
    ...['tonight', 'help'],
  ],
}

const openToCore = ['electron/platform']

/** Packages that only the listed parts may import. */
const packageHomes = {
  electron: ['electron/main.ts', 'electron/preload.ts', 'electron/desktop'],
  // Benches compare our client with plain etcd3. The campaign uses it for its witness's watch and for faults that
  // administer the cluster. Tests create etcd users, which the application never does.
  etcd3: ['electron/cluster', 'electron/lab/bench', 'electron/lab/campaign', 'electron/testing'],
  // A bench duplicates sales until its reporting copy has millions of tickets. The store has no such operation.
  '@duckdb': ['electron/warehouse', 'electron/lab/bench'],
  koffi: ['electron/platform/windows', 'electron/testing'],
  ws: ['electron/browser-host', 'electron/house-server', 'electron/router', 'electron/testing'],
  'pino(-roll)?': [
    'electron/own-process',
    'electron/logging',
    'electron/cli',
    'electron/lab',
    'electron/testing',
  ],
  'react(-dom)?': ['renderer'],
}

const test = '\\.test\\.tsx?$'
/** Returns a pattern that matches everything in a folder, or one file. */
const pattern = path => `^${path.replaceAll('.', '\\.')}${/(\.tsx?|\/)$/.test(path) ? '' : '/'}`

const layers = Object.entries(mayImport).map(([layer, allowed]) => ({
  name: `${layer} imports only what it may`,
  severity: 'error',
  from: { path: pattern(layer), pathNot: test },
  to: {
    path: '^(electron|renderer|e2e|resources)/',
    // A separate rule checks that only the logger's type is imported.
    pathNot: [
      layer,
      ...allowed,
      ...(layer.startsWith('electron/') ? openToCore : []),
      'electron/logging/log.ts',
    ].map(pattern),
  },
}))

/** A service's `index.ts` says what others may use. A feature's is in the first script, so it must not hand out screens. */
const doors = { 'electron/services': 'index\\.ts$', 'renderer/features': '' }

const stairs = Object.entries(floors).flatMap(([house, names]) => [
  ...names.map((name, n) => ({
    name: `${house}/${name} imports only from lower floors`,
    severity: 'error',
    from: { path: `^${house}/${name}/`, pathNot: test },
    to: {
      path: `^${house}/`,
      pathNot: [
        `^${house}/${name}/`,
        ...names.slice(0, n).map(lower => `^${house}/${lower}/${doors[house]}`),
      ],
    },
  })),
  {
    name: `every part of ${house} has its floor`,
    severity: 'error',
    from: { path: `^${house}/`, pathNot: `^${house}/(${names.join('|')})/` },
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
    ...layers,
    ...stairs,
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
          '^electron/(logging|hosting|packaging|testing|cli|lab)/',
          '^electron/(main|keeper/keeper)\\.ts$',
          test,
        ],
      },
      to: { path: '^electron/logging/', dependencyTypesNot: ['type-only'] },
    },
    {
      name: 'only tests and the laboratory import the testing tools',
      severity: 'error',
      from: { pathNot: ['^electron/(testing|lab)/', '^e2e/', test] },
      to: { path: '^electron/testing/' },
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
