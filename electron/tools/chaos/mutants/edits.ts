import { join } from 'node:path'
import { normalizePath, type Plugin } from 'vite'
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
