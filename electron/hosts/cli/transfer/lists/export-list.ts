import { writeFile } from 'node:fs/promises'
import { extname } from 'node:path'
import { kinds, type ImportKind as ListKind } from '#shared/imports/entries'
import { archiveOf } from '#shared/imports/file/everything'
import { csvOf } from '#shared/imports/file/write'
import { CommandFailure } from '../../command'
import { checkTarget, whyNot } from '../../file-argument'
import { commandActor } from '../../trail'
import type { TransferKind } from '../kind'
import { withImports } from './venue'

const help = `export ${kinds.join('|')} FILE writes a CSV file that import reads. export everything FILE writes them all, as a ZIP archive.`

export const exportList = (kind: ListKind | 'everything'): TransferKind['export'] => ({
  help,
  takesId: false,
  async run({ path }, invocation) {
    const ending = kind === 'everything' ? '.zip' : '.csv'
    if (extname(path).toLowerCase() !== ending) throw new CommandFailure(`FILE must end in ${ending}.`, 2)
    checkTarget(path)
    return withImports(invocation, async imports => {
      const { venue } = await imports.list({})
      const all = await Promise.all(
        (kind === 'everything' ? kinds : [kind]).map(listKind =>
          imports.all(commandActor(), { kind: listKind }),
        ),
      )
      const content =
        kind === 'everything' ? archiveOf(all, venue) : all.map(list => csvOf(list, venue)).join('')
      await writeFile(path, content, { mode: 0o600 }).catch(cause => {
        throw new CommandFailure(`${path} cannot be written: ${whyNot(cause)}.`, 1, { cause })
      })
      const written = all.reduce((sum, list) => sum + list.entries.length, 0)
      return { lines: [`${path} has ${written} rows.`], result: { written, ok: true } }
    })
  },
})
