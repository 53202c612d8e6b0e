import { build } from 'vite'

/**
 * Builds a second page into the same folder, in a separate build after the first. Pages in a single build would share
 * chunks, so each would load part of the other.
 * @param {string} input the page's HTML file
 * @param {() => import('vite').InlineConfig} configOf
 * @returns {import('vite').Plugin}
 */
export function secondPage(input, configOf) {
  /** @type {import('vite').ResolvedConfig} */
  let first
  return {
    name: 'second-page',
    apply: 'build',
    configResolved(config) {
      first = config
    },
    async writeBundle({ dir }) {
      await build({
        ...configOf(),
        configFile: false,
        base: first.base,
        logLevel: 'warn',
        build: { outDir: dir, emptyOutDir: false, chunkSizeWarningLimit: 1_000, rollupOptions: { input } },
      })
    },
  }
}
