import { delimitedSheet } from '../../files/delimited'
import type { Sheet } from '../../files/sheet'
import { textOf } from '../../files/text'
import { checkSize, type Unreadable, UnreadableFile } from '../../files/unreadable'
import { workbookSheets } from '../../files/workbook'
import { tagOf, xmlOf } from '../../files/xml'
import type { HallPlan } from '../plan'
import { drawingOf } from './drawn/drawn-lines'
import { readDrawing } from './drawn/read-drawing'
import { typedDrawing } from './drawn/typed-drawing'
import { columnsOf } from './lists/columns'
import { headingLineOf } from './lists/entries'
import { readList } from './lists/read-list'
import { isOwnHeading } from './own/format'
import { readOwnCsv } from './own/read-csv'
import { readPretix } from './pretix/read-pretix'
import { pretixPlan } from './pretix/schema'
import type { Reading } from './reading'
import { planOf } from './steps/plan-of'
import { readSvg } from './svg/read-svg'
import { shapesOf } from './svg/shapes'

/** A parsed file, which can be reread with different answers. */
export interface PlanFile {
  form: 'own' | 'pretix' | 'list' | 'drawing' | 'svg'
  /** The hall's name in the file. */
  name?: string | undefined
  read(reading: Reading): HallPlan
}

/** Signatures of the file types that people mistakenly supply as a plan. */
const beginnings: [RegExp, Unreadable][] = [
  [/^%PDF/, 'pdf'],
  [/^(\x89PNG|\xff\xd8\xff|GIF8[79]a|RIFF....WEBP|II\*\0|MM\0\*|BM....\0\0\0\0|....ftyp)/s, 'picture'],
  [/^\xd0\xcf/, 'old-workbook'],
]

/** The number of bytes that `checkBeginning` needs. */
export const beginningBytes = 16

/** Refuses a file by its size and its first bytes, so that it need not be read. @throws UnreadableFile */
export function checkBeginning(size: number, bytes: Uint8Array): void {
  const beginning = String.fromCharCode(...bytes.subarray(0, beginningBytes))
  const [, reason] = beginnings.find(([pattern]) => pattern.test(beginning)) ?? []
  if (reason) throw new UnreadableFile(reason)
  checkSize(size)
}

/** Detects a file's format from its content. @throws UnreadableFile */
export function openPlanFile(bytes: Uint8Array): PlanFile {
  checkBeginning(bytes.length, bytes)
  try {
    const isZip = String.fromCharCode(...bytes.subarray(0, 4)) === 'PK\x03\x04'
    return isZip ? openSheets(workbookSheets(bytes)) : openText(textOf(bytes))
  } catch (error) {
    // Elements nested thousands of levels deep overflow the stack.
    throw error instanceof RangeError ? new UnreadableFile('broken') : error
  }
}

function openText(text: string): PlanFile {
  const start = text.trimStart()
  if (start === '') throw new UnreadableFile('empty')
  if (/^(\[\s*)?\{/.test(start)) return openJson(start)
  if (/^<[?!a-z]/i.test(start)) return openSvg(start)
  const sheet = delimitedSheet(text, cells => isOwnHeading(cells) || columnsOf(cells) !== undefined)
  return openSheets([(headingLineOf(sheet) < 0 && typedDrawing(text)) || sheet])
}

function openJson(text: string): PlanFile {
  let json: unknown
  try {
    json = JSON.parse(text)
  } catch (error) {
    const position = /position (\d+)/.exec(String(error))?.[1]
    throw new UnreadableFile('broken', position ? text.slice(0, Number(position)).split('\n').length : 0)
  }
  // The pretix API returns the plan in the `layout` field.
  const { data } = pretixPlan.safeParse((json as { layout?: unknown }).layout ?? json)
  if (!data) throw new UnreadableFile('no-plan')
  return { form: 'pretix', name: data.name, read: reading => planOf(readPretix(data, reading), reading) }
}

function openSvg(text: string): PlanFile {
  const root = xmlOf(text)
  if (tagOf(root) !== 'svg') throw new UnreadableFile('no-plan')
  const shapes = shapesOf(root)
  return { form: 'svg', read: reading => planOf(readSvg(shapes, reading), reading) }
}

function openSheets(all: readonly Sheet[]): PlanFile {
  const sheets = all.filter(({ lines }) => lines.length > 0)
  if (sheets.length === 0) throw new UnreadableFile(all.length > 0 ? 'empty' : 'no-plan')
  const own = sheets.find(({ lines }) => lines.slice(0, 30).some(({ cells }) => isOwnHeading(cells)))
  if (own) return { form: 'own', read: reading => readOwnCsv(own, reading) }
  const lists = sheets.filter(sheet => headingLineOf(sheet) >= 0)
  if (lists.length > 0)
    return {
      form: 'list',
      read: reading => planOf(readList(chosen(lists, sheets, reading), reading), reading),
    }
  const drawings = sheets.flatMap(sheet => drawingOf(sheet) ?? [])
  if (drawings.length === 0) throw new UnreadableFile('no-plan')
  return {
    form: 'drawing',
    read: reading => planOf(readDrawing(chosen(drawings, sheets, reading), reading), reading),
  }
}

/** The sheets of a workbook can be the sections of one hall, or several halls. */
function chosen<T extends { name: string }>(
  readable: readonly T[],
  all: readonly Sheet[],
  reading: Reading,
): T[] {
  const names = readable.map(({ name }) => name)
  for (const { name } of all) if (!names.includes(name)) reading.reject('sheet', name)
  return readable.slice(0, reading.ask('sheets', names.length > 1 ? names : []) === 'first' ? 1 : undefined)
}
