import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { dirname, join } from 'node:path'

/**
 * Imports each icon from its own file. Importing from the package's index would pull every screen's icons into the
 * initial script.
 * @returns {import('vite').Plugin}
 */
export function singleIcons() {
  const folder = join(dirname(createRequire(import.meta.url).resolve('lucide-react')), '../esm')
  const index = readFileSync(join(folder, 'lucide-react.mjs'), 'utf8')
  const files = new Map()
  for (const [, names, file] of index.matchAll(/^export \{(.*)\} from '(.*)';$/gm))
    for (const [, name] of names.matchAll(/default as (\w+)/g)) files.set(name, join(folder, file))
  return {
    name: 'single-icons',
    apply: 'build',
    transform: {
      filter: { id: { exclude: /node_modules/ }, code: 'lucide-react' },
      handler(code) {
        const importOf = named => {
          const [name, local = name] = named.split(/\s+as\s+/)
          if (!files.has(name)) this.error(`lucide-react has no file for ${name}`)
          return `import ${local} from ${JSON.stringify(files.get(name))};`
        }
        return code.replace(/^import \{([^}]*)\} from ["']lucide-react["'];?/gm, (_, names) =>
          (names.match(/\w+(\s+as\s+\w+)?/g) ?? []).map(importOf).join(' '),
        )
      },
    },
  }
}

/**
 * Strips zod's JSON Schema conversion, which is a method on every schema. Only the core needs it, to generate the API
 * description. Calling it in a page throws an error.
 * @returns {import('vite').Plugin}
 */
export function zodWithoutJsonSchema() {
  const absent = `() => () => { throw new Error('A page is built without JSON Schema') }`
  return {
    name: 'zod-without-json-schema',
    apply: 'build',
    transform: {
      filter: { id: /zod[\\/]v4[\\/]classic[\\/]schemas\.js$/ },
      handler: code =>
        code
          .replace(/^ *inst\._zod\.processJSONSchema = .*;$/gm, '')
          .replace(
            /^import \{(.*)\} from "\.\.\/core\/to-json-schema\.js";$/m,
            (_, names) => `const ${names.replace(/\w+/g, `$& = ${absent}`)};`,
          ),
    },
  }
}

/**
 * Strips date-fns from pino-roll, which needs it only to rotate logs by date. Ours rotate by size, and the library would
 * add 600 kB to every process that logs. Calling it throws an error.
 * @returns {import('vite').Plugin}
 */
export function logsWithoutDates() {
  const absent = `new Proxy({}, { get: () => () => { throw new Error('Logs are built without date-fns') } })`
  return {
    name: 'logs-without-dates',
    apply: 'build',
    transform: {
      filter: { id: /pino-roll[\\/]lib[\\/]utils\.js$/ },
      handler: code => code.replace(`require('date-fns')`, absent),
    },
  }
}
