import { basename, join } from 'node:path'
import { build } from 'vite'
import { dependencies } from '../../../../package.json'

/**
 * Bundles a TypeScript file and its imports into `folder`. As in the application, the packages that we ship stay
 * external.
 * @returns the path of the script
 */
export async function bundle(source: string, folder: string): Promise<string> {
  const name = `${basename(source, '.ts')}.mjs`
  await build({
    configFile: false,
    logLevel: 'error',
    ssr: { noExternal: true, external: Object.keys(dependencies) },
    build: {
      ssr: source,
      outDir: folder,
      emptyOutDir: false,
      copyPublicDir: false,
      rolldownOptions: { output: { entryFileNames: name } },
    },
  })
  return join(folder, name)
}
