import { beforeAll, describe, expect, it, vi } from 'vitest'
import { cruiseFiles } from './boundaries.mjs'

// Each test reads a tree of files, and the machine may be busy.
vi.setConfig({ testTimeout: 30_000, hookTimeout: 30_000 })

/** Makes one module import another. @returns the rules that the import breaks */
async function rulesBrokenBy(from, statement, to) {
  const files = { [from]: `${statement}\nexport const one = 1\n` }
  if (to) files[to] = 'export const two = 2\nexport type Two = number\n'
  const { violations } = await cruiseFiles(files)
  return [...new Set(violations.map(({ rule }) => rule))]
}

/** Returns a statement that imports `to` from `from` by a relative path. */
function importOf(from, to, names = '{ two }') {
  const up = '../'.repeat(from.split('/').length - 1)
  return `import ${names} from '${up}${to.replace(/\.tsx?$/, '')}'`
}

/** Checks many imports in one tree, because the checker takes most of a second to load the rules. */
async function violationsOf(imports) {
  const files = Object.fromEntries(imports.flatMap(row => row.slice(0, 2)).map(path => [path, '']))
  for (const [from, to] of imports) files[from] += `${importOf(from, to)}\n`
  return (await cruiseFiles(files)).violations
}

describe('the import rules', () => {
  const allowed = [
    ['electron/services/selling/hold.ts', 'electron/cluster/etcd/txn/index.ts'],
    ['electron/services/selling/hold.ts', 'electron/terminal/refusing.ts'],
    ['electron/services/selling/hold.ts', 'electron/services/users/index.ts'],
    ['electron/services/selling/hold.ts', 'shared/base/money.ts'],
    ['electron/data/replica/index.ts', 'electron/data/keyspace/index.ts'],
    ['electron/application/router/selling.ts', 'electron/services/selling/hold.ts'],
    ['electron/host.ts', 'electron/hosts/browser/index.ts'],
    ['electron/main.ts', 'electron/platform/logging/index.ts'],
    ['electron/tools/testing/cluster.ts', 'electron/cluster/etcd/local/index.ts'],
    ['electron/data/keyspace/index.test.ts', 'electron/tools/testing/cluster.ts'],
    ['renderer/features/selling/pay.tsx', 'renderer/stores/baskets.ts'],
    ['renderer/features/selling/pay.tsx', 'renderer/features/selling/rules.ts'],
    ['renderer/stores/baskets.ts', 'renderer/transport/index.ts'],
  ]

  const forbidden = [
    ['shared/base/money.ts', 'electron/data/keyspace/index.ts', 'shared imports nothing above it'],
    [
      'electron/cluster/etcd/txn/index.ts',
      'electron/data/keyspace/index.ts',
      'electron/cluster/etcd imports only what it may',
    ],
    [
      'electron/data/replica/index.ts',
      'electron/terminal/refusing.ts',
      'electron/data/replica imports only what it may',
    ],
    [
      'electron/application/router/selling.ts',
      'electron/cluster/etcd/txn/index.ts',
      'electron/application/router imports only what it may',
    ],
    [
      'electron/preload.ts',
      'electron/application/startup/index.ts',
      'electron/preload.ts imports only what it may',
    ],
    [
      'electron/application/startup/index.ts',
      'renderer/ui/button.tsx',
      'electron/application/startup imports only what it may',
    ],
    [
      'electron/services/selling/hold.ts',
      'electron/services/users/service.ts',
      'electron/services/selling imports only lower capabilities',
    ],
    [
      'electron/services/selling/hold.ts',
      'electron/services/paper/index.ts',
      'electron/services/selling imports only lower capabilities',
    ],
    [
      'electron/services/novelty/scan.ts',
      'shared/base/money.ts',
      'every part of electron/services has its position',
    ],
    [
      'renderer/features/selling/pay.tsx',
      'renderer/features/orders/find.tsx',
      'renderer/features/selling imports only lower capabilities',
    ],
    ['renderer/stores/baskets.ts', 'renderer/ui/button.tsx', 'renderer/stores imports only what it may'],
    ['electron/cluster/etcd/watch/index.ts', 'electron/platform/logging/log.ts', 'logging is handed in'],
    [
      'electron/application/startup/index.ts',
      'electron/tools/testing/cluster.ts',
      'only tests and tools import the testing tools',
    ],
    [
      'electron/application/startup/index.ts',
      'electron/application/startup/app.test.ts',
      'nothing imports a test',
    ],
    ['electron/novelty/index.ts', 'shared/base/money.ts', 'every part has its row in the table'],
  ]

  let violations
  beforeAll(async () => {
    violations = await violationsOf([...allowed, ...forbidden])
  })

  it.each(allowed)('allow %s to import %s', (from, to) => {
    expect(violations).not.toContainEqual(expect.objectContaining({ from, to }))
  })

  it.each(forbidden)('do not allow %s to import %s', (from, to, rule) => {
    expect(violations).toContainEqual({ from, to, rule })
  })

  it('allow any module to import the injected logger’s type', async () => {
    const [from, to] = ['electron/cluster/etcd/watch/index.ts', 'electron/platform/logging/log.ts']
    const statement = `${importOf(from, to, 'type { Two }')}\nexport type Three = Two`
    expect(await rulesBrokenBy(from, statement, to)).toEqual([])
  })

  it('forbid Node imports in shared code and the renderer', async () => {
    for (const from of ['shared/base/money.ts', 'renderer/stores/baskets.ts']) {
      expect(await rulesBrokenBy(from, "import 'node:fs'")).toEqual(['shared and renderer run without Node'])
    }
  })

  it('detect unresolvable and circular imports', async () => {
    expect(await rulesBrokenBy('electron/application/startup/index.ts', "import '../router'")).toEqual([
      'every import leads somewhere',
    ])
    const { violations } = await cruiseFiles({
      'shared/base/a.ts': "import type { B } from './b'\nexport type A = B[]\n",
      'shared/base/b.ts': "import type { A } from './a'\nexport type B = { a: A }\n",
    })
    expect(violations.map(({ rule }) => rule)).toContain('no circle of imports, not even of types')
  })

  it.each([
    ['electron', 'electron/application/startup/index.ts', 'electron/hosts/desktop/windows.ts'],
    ['etcd3', 'electron/data/keyspace/index.ts', 'electron/cluster/etcd/connection/index.ts'],
    ['react', 'shared/base/money.ts', 'renderer/ui/button.tsx'],
    ['ws', 'electron/application/startup/index.ts', 'electron/hosts/browser/index.ts'],
  ])('forbid the package %s in %s and allow it in %s', async (name, stranger, home) => {
    const broken = await Promise.all(
      [stranger, home].map(async from => {
        const { violations } = await cruiseFiles({
          [from]: `import '${name}'\n`,
          [`node_modules/${name}/package.json`]: JSON.stringify({ name, main: 'index.js' }),
          [`node_modules/${name}/index.js`]: '',
        })
        return violations.map(({ rule }) => rule)
      }),
    )
    expect(broken).toEqual([[expect.stringMatching(new RegExp(`^${name}\\S* is imported only in`))], []])
  })
})
