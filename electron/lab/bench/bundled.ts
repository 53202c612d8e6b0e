import { basename, dirname, join, relative } from 'node:path'
import { build, type Plugin } from 'vite'

const root = join(import.meta.dirname, '..', '..', '..')

/**
 * Bundles a process of a bench or a campaign like the application. When run from source, the loader names every closure that a sale
 * creates, a cost that the application never pays.
 * @returns the bundle's path
 */
export async function bundled(path: string, plugins: Plugin[] = []): Promise<string> {
  const outDir = join(root, 'node_modules', '.cache', 'bundled', relative(root, dirname(path)))
  const name = `${basename(path, '.ts')}.mjs`
  const rollupOptions = { output: { entryFileNames: name } }
  await build({
    root,
    plugins,
    configFile: false,
    logLevel: 'error',
    build: { ssr: path, target: 'node20.19', outDir, rollupOptions },
  })
  return join(outDir, name)
}
