import type { Verdicts } from '#shared/imports/contract'
import { comesIn, countedAs, countOf, type Fate, traitsOf, writtenOf } from '#shared/imports/fates'
import {
  answerText,
  linesOf,
  linesWith,
  proofTable,
  rejectionText,
  takenAsText,
} from '#shared/imports/file/as-read'
import { proofOf, rejectedOf, totalOf, unlistedOf } from '#shared/imports/file/outcome'
import type { Understood } from '#shared/imports/file/understand'
import type { VenueTerms } from '#shared/imports/venue-terms'
import { formatMoney } from '#shared/languages/en/format'
import { importsText as text } from '#shared/languages/en/imports'
import { harmless, type Imported } from '../kind'

const shown = { entries: 5, rejected: 20, answers: 12 }

export const plainReport = (lines: string[], ok: boolean): Imported => ({
  lines: lines.map(harmless),
  result: { read: 0, written: 0, rejected: 0, questions: [], ok },
})

export interface Outcome {
  understood: Understood
  venue: VenueTerms
  verdicts: Verdicts
  /** Absent if nothing was written. */
  importId?: string | undefined
  isTrial: boolean
  ok: boolean
  notes: string[]
}

export function reportOf({ understood, venue, verdicts, importId, isTrial, ok, notes }: Outcome): Imported {
  const { found, read } = understood
  const { fates } = verdicts
  const rejected = rejectedOf(understood, verdicts, venue)
  const totalMinor = totalOf(understood, verdicts)
  const proof =
    found.kind === 'tickets' && (fates.length > 0 || found.entries.length === 0)
      ? proofOf(understood, verdicts, venue, comesIn)
      : undefined
  const questions = understood.questions.map(own => ({
    id: own.key,
    text: text.questions[own.id].ask(own.count, own.about),
    count: own.count,
    examples: own.examples,
    answer: own.isOpen ? null : own.answer,
    answers: own.answers,
    ...(Object.keys(own.labels).length > 0 && { labels: own.labels }),
  }))
  const refused = rejected.map(own => ({
    line: own.line,
    reason: own.reason,
    text: rejectionText(own, text),
  }))
  const counts = Object.entries(text.fates).map(
    ([fate, name]) => [name, countOf(fates, fate as Fate)] as const,
  )
  const unlisted = linesOf(
    { ...found, entries: unlistedOf(understood, verdicts) } as typeof found,
    venue,
    text,
    formatMoney,
  )
  const lines = [
    `${text.kinds[found.kind]}: ${text.read(read)}.`,
    ...linesOf(
      { ...found, entries: found.entries.slice(0, shown.entries) } as typeof found,
      venue,
      text,
      formatMoney,
    ).map(own => `  ${own}`),
    ...Object.entries(totalMinor ?? {}).map(
      ([currency, minor]) => `${text.worth(formatMoney(minor, currency))}.`,
    ),
    ...understood.questions.map((own, n) => {
      const choice =
        own.answers.length > 1 || own.isOpen
          ? ` (--answers ${own.key}=${own.answers.slice(0, shown.answers).join('|')}${own.answers.length > shown.answers ? '|…' : ''})`
          : ''
      return `${questions[n]?.text} ${own.examples.join('; ')} → ${own.isOpen ? text.notAnswered : answerText(own, own.answer, text)}${choice}`
    }),
    ...refused.slice(0, shown.rejected).map(own => text.atLine(own.line, own.text)),
    ...(refused.length > shown.rejected ? [text.more(refused.length - shown.rejected)] : []),
    ...(proof?.length ? proofTable(proof, text, formatMoney).map(cells => cells.join(' | ')) : []),
    ...counts.flatMap(([name, n]) => (n > 0 ? `${name}: ${n}.` : [])),
    ...(Object.keys(text.fates) as Fate[])
      .filter(fate => fate === 'changed' || traitsOf(fate).needsLook)
      .flatMap(fate =>
        isTrial
          ? linesWith(fate, { found, verdicts, venue, words: text, money: formatMoney }).slice(
              0,
              shown.rejected,
            )
          : [],
      ),
    ...(unlisted.length > 0 ? [text.unlisted(unlisted.length), ...unlisted, text.unlistedNext] : []),
    ...[takenAsText(verdicts, text)].filter(Boolean),
    ...notes,
  ]
  const result = {
    read,
    written: isTrial ? 0 : writtenOf(fates),
    ...(isTrial && { wouldWrite: writtenOf(fates) }),
    rejected: rejected.length,
    unchanged: countedAs(fates, 'unchanged', 'noted', 'marked'),
    totalMinor,
    proof,
    questions,
    rejections: refused.slice(0, 1_000),
    importId,
    ok,
  }
  return { lines: lines.flatMap(own => own.split('\n')).map(harmless), result }
}
