import { resolve } from 'node:path'
import { kinds as listKinds } from '#shared/imports/entries'
import { isFull } from '../../../cluster/etcd/model'
import { type CliCommand, CommandFailure, type Invocation, storeIsFull } from '../command'
import { fileOf } from '../file-argument'
import type { TransferKind, TransferOutcome } from './kind'
import { exportList } from './lists/export-list'
import { importList } from './lists/import-list'
import { plainReport } from './lists/report'
import { exportPlan } from './plan/export-plan'
import { importPlan } from './plan/import-plan'
import { kindOfFile } from './recognise'
import { exportShop } from './ticketcd/export-shop'
import { importShop } from './ticketcd/import-shop'

const kinds: Record<string, TransferKind> = {
  ...Object.fromEntries(
    listKinds.map(kind => [kind, { import: importList(kind), export: exportList(kind) }]),
  ),
  plan: { import: importPlan, export: exportPlan },
  ticketcd: { import: importShop, export: exportShop },
}

const all = Object.values(kinds)
const names = Object.keys(kinds).join('|')
const exports: Record<string, TransferKind['export']> = {
  ...Object.fromEntries(Object.entries(kinds).map(([name, kind]) => [name, kind.export])),
  everything: exportList('everything'),
}
const exportUsage = (name: string) => `${name} ${exports[name]?.takesId ? 'ID ' : ''}FILE`
const helpOf = (parts: readonly Pick<CliCommand, 'help'>[]) =>
  [...new Set(parts.map(({ help }) => help))].join('\n\n')

export const importCommand: CliCommand = {
  usage: `FILE [--as KIND] [--trial]`,
  help: `Imports FILE. Its kind and format are detected from its contents.

  --as KIND          ${names}
  --trial            previews the import without writing anything; no cluster is needed

${helpOf(all.map(kind => kind.import))}`,
  options: Object.assign(
    { as: { type: 'string' }, trial: { type: 'boolean' } },
    ...all.map(kind => kind.import.options),
  ),

  async run(invocation) {
    const path = fileOf('import', invocation)
    let name = String(invocation.values.as)
    try {
      if (!('as' in invocation.values)) name = String(await kindOfFile(path, invocation))
    } catch (error) {
      if (!(error instanceof CommandFailure)) throw error
      return told('unknown', plainReport([error.message], false), invocation)
    }
    const kind = kindOf(kinds, name, `import needs --as ${names}.`)
    const isOfOther = (flag: string) =>
      all.some(one => flag in one.import.options) && !(flag in kind.import.options)
    const stray = Object.keys(invocation.values).find(isOfOther)
    if (stray) throw new CommandFailure(`--${stray} cannot be used with --as ${name}.`, 2)
    const outcome = await kind.import
      .run(path, invocation)
      .catch(
        ifFull(
          'Part of the file may already have been imported. Once space has been reclaimed, import it again to add the rest.',
        ),
      )
    return told(name, outcome, invocation)
  },
}

export const exportCommand: CliCommand = {
  usage: 'KIND FILE | plan ID FILE',
  help: helpOf(Object.values(exports)),
  options: {},

  async run(invocation) {
    const [name = '', ...given] = invocation.positionals
    const kind = kindOf(exports, name, `export takes ${Object.keys(exports).map(exportUsage).join(' | ')}.`)
    const [id = '', path, ...more] = kind.takesId ? given : ['', ...given]
    if (!path || more.length > 0) throw new CommandFailure(`export takes ${exportUsage(name)}.`, 2)
    const outcome = await kind
      .run({ id, path: resolve(path) }, invocation)
      .catch(
        ifFull('No file was written, because exports of customer data must be recorded in the audit trail.'),
      )
    return told(name, outcome, invocation)
  },
}

const ifFull = (sentence: string) => (cause: unknown) => {
  throw isFull(cause) ? new CommandFailure(`${storeIsFull} ${sentence}`, 1, { cause }) : cause
}

function kindOf<T>(known: Record<string, T>, name: string, usage: string): T {
  const kind = Object.hasOwn(known, name) ? known[name] : undefined
  if (!kind) throw new CommandFailure(usage, 2)
  return kind
}

function told(kind: string, { lines, result }: TransferOutcome, { flags, io }: Invocation): number {
  for (const line of lines) (flags.json ? io.err : io.out)(line)
  if (flags.json) io.out(JSON.stringify({ kind, ...result }))
  return result.ok ? 0 : 1
}
