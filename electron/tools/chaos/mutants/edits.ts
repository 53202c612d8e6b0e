import { join } from 'node:path'
import { resolveConfig } from 'electron-vite'
import { build, mergeConfig, normalizePath, type Plugin } from 'vite'
import { inBuild } from '../../testing/built'
import { mutants } from './index'

export const edits = Object.entries(mutants).flatMap(([name, { edit }]) =>
  edit ? { ...edit, name, path: normalizePath(join(import.meta.dirname, '../../..', edit.file)) } : [],
)

/** Bundles all mutants together, each enabled by its name in `CAMPAIGN_MUTANT`, so that production code needs no test hooks. */
export const withEdits: Plugin = {
  name: 'mutants',
  enforce: 'pre',
  transform: (source, id) =>
    edits
      .filter(({ path }) => path === id)
      .reduce(
        (text, { name, right, wrong }) =>
          text.replace(right, `(process.env.CAMPAIGN_MUTANT === '${name}' ? ${wrong} : ${right})`),
        source,
      ),
}

let built: Promise<string> | undefined

/** Builds the application's scripts with all mutants, beside the real ones. @returns the path of its command */
export function builtWithEdits(): Promise<string> {
  built ??= resolveConfig({ root: inBuild('..'), logLevel: 'error' }, 'build', 'production')
    .then(({ config }) =>
      build(mergeConfig(config?.main ?? {}, { plugins: [withEdits], build: { outDir: inBuild('mutants') } })),
    )
    .then(() => inBuild('mutants', 'command.js'))
  return built
}
