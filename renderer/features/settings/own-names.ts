import { type OwnName, ownName } from '#shared/base/venue-languages'

/** A language's names in editable form, one per line: `Stalls = Parkett`. */
export const linesOf = (names: readonly OwnName[], language: string): string =>
  names.flatMap(name => (name.language === language ? `${name.name} = ${name.text}` : [])).join('\n')

/** Parses lines in that form, or two columns pasted from a spreadsheet. `wrongLine` is the first invalid line, counted from 1. */
export function readLines(typed: string, language: string): { names: OwnName[]; wrongLine?: number } {
  const names: OwnName[] = []
  for (const [at, line] of typed.split('\n').entries()) {
    if (line.trim() === '') continue
    const mark = ['\t', ' = '].find(each => line.trim().includes(each)) ?? '='
    const [name, ...rest] = line.trim().split(mark)
    const read = ownName.safeParse({ language, name, text: rest.join(mark) })
    if (!read.success) return { names, wrongLine: at + 1 }
    names.push(read.data)
  }
  return { names }
}
