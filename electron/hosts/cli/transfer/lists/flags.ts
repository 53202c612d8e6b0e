import { joined } from '#shared/base/folded'
import type { ImportKind } from '#shared/imports/entries'
import type { ColumnMapping } from '#shared/imports/file/column-looks'
import { matchOf } from '#shared/imports/file/columns'
import { fieldsOf } from '#shared/imports/file/fields'
import { answersTo, type ImportAnswers, namesTheVenue } from '#shared/imports/file/questions'
import type { ImportTable } from '#shared/imports/file/table'
import { type CliCommand, CommandFailure, type Invocation } from '../../command'
import { shopFlags, shopOptions } from '../ticketcd/flags'

const { 'full-hashes': _, ...shared } = shopOptions

export const listOptions = {
  ...shared,
  answers: { type: 'string' },
  columns: { type: 'string' },
  sheet: { type: 'string' },
  agency: { type: 'string' },
  final: { type: 'boolean' },
} satisfies CliCommand['options']

export type ListFlags = ReturnType<typeof listFlags>

const pairsIn = (text: unknown) =>
  String(text ?? '')
    .split(',')
    .filter(Boolean)
    .map(pair => pair.split('=').map(part => part.trim()))

/** @throws CommandFailure */
export function listFlags(invocation: Invocation) {
  const {
    locale: { dates, ...terms },
    ...flags
  } = shopFlags({ ...invocation, values: { ...invocation.values, 'take-back': false } })
  const answers: ImportAnswers = dates ? { 'date-order': dates } : {}
  for (const [key = '', answer = ''] of pairsIn(invocation.values.answers)) {
    const [id] = key.split(':')
    const offered: readonly string[] | undefined = Object.entries(answersTo).find(([own]) => own === id)?.[1]
    if (!offered) throw new CommandFailure(`--answers knows ${Object.keys(answersTo).join(', ')}.`, 2)
    if (!namesTheVenue.some(candidate => candidate === id) && !offered.includes(answer))
      throw new CommandFailure(`The answers to ${id} are ${offered.join(', ')}.`, 2)
    answers[key] = answer
  }
  const { agency, final } = invocation.values
  if (final && !agency) throw new CommandFailure('--final needs --agency.', 2)
  if (agency)
    Object.assign(answers, { seller: `agency:${agency}`, final: final ? 'yes' : (answers.final ?? 'no') })
  return {
    ...flags,
    takesBack: invocation.values['take-back'] === true,
    terms,
    answers,
    sheet: invocation.values.sheet,
    columns: pairsIn(invocation.values.columns),
  }
}

/** The column mapping, with `--columns` applied. @throws CommandFailure */
export function matchWith({ columns }: ListFlags, table: ImportTable, kind: ImportKind): ColumnMapping {
  const match = matchOf(table, kind)
  for (const [heading = '', name = ''] of columns) {
    const at = table.headings.findIndex(
      (candidate, n) => joined(candidate) === joined(heading) || String(n + 1) === heading,
    )
    const field = ['' as const, ...fieldsOf(kind)].find(field => field === name)
    if (at < 0) throw new CommandFailure(`The file has no column "${heading}".`, 2)
    if (field === undefined)
      throw new CommandFailure(`A column of ${kind} can be ${fieldsOf(kind).join(', ')}.`, 2)
    match[at] = field
  }
  return match
}
