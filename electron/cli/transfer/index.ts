import { resolve } from 'node:path'
import { type Command, CommandFailure, type Invocation } from '../command'
import { fileOf } from '../file-argument'
import type { Kind, Outcome } from './kind'
import { exportPlan } from './plan/export-plan'
import { importPlan } from './plan/import-plan'
import { exportShop } from './ticketcd/export-shop'
import { importShop } from './ticketcd/import-shop'

const kinds: Record<string, Kind> = {
  plan: { import: importPlan, export: exportPlan },
  ticketcd: { import: importShop, export: exportShop },
}

const all = Object.values(kinds)
const names = Object.keys(kinds).join('|')
const exportUsage = (name: string) => `${name} ${kinds[name]?.export.takesId ? 'ID ' : ''}FILE`

export const importCommand: Command = {
  usage: `FILE --as ${names} [--trial]`,
  help: `Reads FILE, whose form is recognised by its content.

  --trial            says what would happen, writes nothing, and needs no cluster

${all.map(kind => kind.import.help).join('\n\n')}`,
  options: Object.assign(
    { as: { type: 'string' }, trial: { type: 'boolean' } },
    ...all.map(kind => kind.import.options),
  ),

  async run(invocation) {
    const path = fileOf('import', invocation)
    const name = String(invocation.values.as)
    const kind = kindOf(name, `import needs --as ${names}.`)
    const isOfOther = (flag: string) =>
      all.some(one => flag in one.import.options) && !(flag in kind.import.options)
    const stray = Object.keys(invocation.values).find(isOfOther)
    if (stray) throw new CommandFailure(`--as ${name} has no flag --${stray}.`, 2)
    return told(name, await kind.import.run(path, invocation), invocation)
  },
}

export const exportCommand: Command = {
  usage: Object.keys(kinds).map(exportUsage).join(' | '),
  help: all.map(kind => kind.export.help).join('\n\n'),
  options: {},

  async run(invocation) {
    const [name = '', ...given] = invocation.positionals
    const kind = kindOf(name, `export takes ${exportCommand.usage}.`)
    const [id = '', path, ...more] = kind.export.takesId ? given : ['', ...given]
    if (!path || more.length > 0) throw new CommandFailure(`export takes ${exportUsage(name)}.`, 2)
    return told(name, await kind.export.run({ id, path: resolve(path) }, invocation), invocation)
  },
}

function kindOf(name: string, usage: string): Kind {
  const kind = Object.hasOwn(kinds, name) ? kinds[name] : undefined
  if (!kind) throw new CommandFailure(usage, 2)
  return kind
}

function told(kind: string, { lines, result }: Outcome, { flags, io }: Invocation): number {
  for (const line of lines) (flags.json ? io.err : io.out)(line)
  if (flags.json) io.out(JSON.stringify({ kind, ...result }))
  return result.ok ? 0 : 1
}
