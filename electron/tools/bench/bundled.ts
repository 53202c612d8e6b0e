import { basename, dirname, join, relative } from 'node:path'
import { build, type Plugin } from 'vite'

const root = join(import.meta.dirname, '..', '..', '..')

/** The bundle has no scripts for child processes, so they must be found among the sources. */
const withSourceFolders: Plugin = {
  name: 'source-folders',
  transform: (code, id) =>
    code.replaceAll('source: import.meta.dirname', () => `source: ${JSON.stringify(dirname(id))}`),
}

/**
 * Bundles a benchmark or chaos test process in the same way as the application. When code runs from source, the loader
 * assigns a name to every closure that a sale creates, which is a cost that the application never pays.
 * @returns the bundle's path
 */
export async function bundled(
  path: string,
  plugins: Plugin[] = [],
  outDir = join(root, 'node_modules', '.cache', 'bundled', relative(root, dirname(path))),
): Promise<string> {
  const name = `${basename(path, '.ts')}.mjs`
  const rollupOptions = { output: { entryFileNames: name } }
  await build({
    root,
    plugins: [...plugins, withSourceFolders],
    configFile: false,
    logLevel: 'error',
    build: { ssr: path, target: 'node20.19', outDir, rollupOptions },
  })
  return join(outDir, name)
}
