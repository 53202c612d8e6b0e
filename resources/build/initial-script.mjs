import { gzipSync } from 'node:zlib'

/** The limit for the counter's initial JavaScript, gzipped. Other screens and charts load when they are opened. */
const mostBytes = 300_000

/**
 * Fails the page's build if its initial JavaScript exceeds the limit, and otherwise reports its size.
 * @returns {import('vite').Plugin}
 */
export function initialScriptLimit() {
  return {
    name: 'initial-script-limit',
    apply: 'build',
    writeBundle(_options, bundle) {
      const initial = initialChunks(bundle)
      const bytes = initial.reduce((sum, { code }) => sum + gzipSync(code).length, 0)
      const said = `initial JavaScript: ${(bytes / 1_000).toFixed(0)} of ${mostBytes / 1_000} kB gzipped`
      if (bytes > mostBytes) this.error(`${said}. Load what the counter does not need when it is opened.`)
      this.info(said)
    },
  }
}

/**
 * Returns the entry chunks, the `start` chunk (loaded after the language), and all their static imports.
 * @param {import('vite').Rollup.OutputBundle} bundle
 * @param {import('vite').Rollup.OutputChunk} [also] another chunk that is always loaded
 */
export function initialChunks(bundle, also) {
  const found = new Map()
  const add = name => {
    const chunk = bundle[name]
    if (chunk?.type !== 'chunk' || found.has(name)) return
    found.set(name, chunk)
    for (const imported of chunk.imports) add(imported)
  }
  for (const [name, part] of Object.entries(bundle))
    if (part.type === 'chunk' && (part.isEntry || part.name === 'start' || part === also)) add(name)
  return [...found.values()]
}

/**
 * Puts the initial JavaScript into two chunks: one for the code that runs before the language is loaded, and one for the
 * counter. By default the bundler creates fifty chunks, which compress less well.
 * @returns {string | null} the chunk's name; null for a module that is loaded later
 */
export function initialChunkOf(id, context) {
  const importers = new Set([id])
  for (const each of importers)
    for (const importer of context.getModuleInfo(each)?.importers ?? []) importers.add(importer)
  const isBelow = file =>
    [...importers].some(each => each.replaceAll('\\', '/').endsWith(`/renderer/${file}`))
  if (isBelow('main.ts')) return 'first'
  return isBelow('start.tsx') ? 'start' : null
}
