import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { build } from 'vite'
import { initialChunks } from './initial-script.mjs'

/** The limit for everything that the shop's first page loads, gzipped, apart from pictures. */
const mostBytes = 150_000

/**
 * Builds the online shop into a folder of its own, which holds the only files that are served to the internet.
 * @param {string} input the page's HTML file
 * @param {() => import('vite').InlineConfig} configOf
 * @returns {import('vite').Plugin}
 */
export function shopPage(input, configOf) {
  return {
    name: 'shop-page',
    apply: 'build',
    async writeBundle({ dir }) {
      const config = configOf()
      await build({
        ...config,
        plugins: [...config.plugins, firstPageLimit(said => this.info(said))],
        configFile: false,
        base: '/shop/',
        publicDir: false,
        logLevel: 'warn',
        build: {
          outDir: join(dir, 'shop'),
          emptyOutDir: true,
          rollupOptions: {
            input,
            // Shared modules declare schemas beside their functions. The shop uses none of them, so Zod is left out.
            treeshake: {
              manualPureFunctions: ['z', 'amountMinor'],
              moduleSideEffects: [{ test: /[\\/]shared[\\/].*\.ts$/, sideEffects: false }],
            },
          },
        },
      })
    },
  }
}

/** Counts the page, its styles, any fonts, its initial scripts and the largest language. */
function firstPageLimit(report) {
  return {
    name: 'first-page-limit',
    writeBundle(_options, bundle) {
      const sizeOf = part => gzipSync(part.code ?? part.source).length
      const parts = Object.values(bundle)
      const languages = parts.filter(part => /languages.\w+.shop.index/.test(part.facadeModuleId))
      const firstPageIn = language =>
        [...initialChunks(bundle, language), ...parts.filter(part => part.type === 'asset')].reduce(
          (sum, part) => sum + sizeOf(part),
          0,
        )
      if (languages.length === 0) this.error('The shop’s text is not among its chunks.')
      const bytes = Math.max(...languages.map(firstPageIn))
      const said = `the shop’s first page: ${(bytes / 1_000).toFixed(1)} of ${mostBytes / 1_000} kB gzipped`
      if (bytes > mostBytes) this.error(`${said}. Load what the programme does not need when it is opened.`)
      report(said)
    },
  }
}
