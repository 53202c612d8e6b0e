import { tsImport } from 'tsx/esm/api'

/**
 * Fails the build if a translation is missing, since the build itself does no type checking.
 * @returns {import('vite').Plugin}
 */
export function wholeLanguages() {
  return {
    name: 'whole-languages',
    apply: 'build',
    async buildStart() {
      const { catalogues } = await tsImport('../../shared/languages/all.ts', import.meta.url)
      const { gapsIn } = await tsImport('../../shared/languages/gaps.ts', import.meta.url)
      const gaps = gapsIn(catalogues)
      if (gaps.length > 0) this.error(`shared/languages lacks these words:\n${gaps.join('\n')}`)
    },
  }
}
