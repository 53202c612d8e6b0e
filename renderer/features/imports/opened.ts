import { beginningBytes, checkBeginning } from '#shared/halls/files/open'
import { refusalIn } from '#shared/imports/file/as-read'
import { kindOfText } from '#shared/imports/file/not-a-list'
import { openTable, type Table } from '#shared/imports/file/table'
import { importsText as text } from '../../ui/text/later'
import { bytesOf } from '../../ui/use-brought-file'

/** A list has a `table`. A file that is neither a list nor a plan has a `refusal`. */
export interface Opened {
  name: string
  /** Counts the files, so that the same one can be tried again. */
  n: number
  file: File
  table?: Table
  isPlan?: boolean
  refusal?: string
}

let files = 0

export async function opened(file: File): Promise<Opened> {
  const known = { name: file.name, n: ++files, file }
  try {
    const beginning = await bytesOf(file.slice(0, beginningBytes))
    checkBeginning(file.size, beginning)
    const bytes = await bytesOf(file)
    const kind = kindOfText(bytes)
    if (kind === 'ticketcd') return { ...known, refusal: text.ticketcd }
    return kind ? { ...known, isPlan: true } : { ...known, table: openTable(bytes) }
  } catch (error) {
    return { ...known, refusal: refusalIn(error, text) }
  }
}
