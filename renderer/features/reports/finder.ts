import { answersTo, folded } from '#shared/base/folded'
import { mostOfAKind, type SearchResult } from '../../ui/finder'
import { booksText, reportsText } from '../../ui/text/later'
import { pathOf } from './pages'
import { topics } from './views'

const all = topics.flatMap(topic =>
  topic.views.map((view, at) => {
    const questions = [at === 0 && topic.question, !view.Component && booksText.reports[view.path].question]
    const words = [view.name, topic.name, ...questions, view.words, reportsText.alsoCalled[view.path]]
    const found = { id: view.path, title: view.name, detail: topic.question, path: pathOf(view.path) }
    return { found, topic: at === 0 ? topic.name : '', words: words.filter(Boolean).join(' ') }
  }),
)

/**
 * Finds the views whose name, page or question matches, listing name matches first. A topic's full name matches the
 * topic's first view.
 */
export function findReports(typed: string): SearchResult[] {
  if (typed.trim() === '') return []
  const whole = all.find(({ topic }) => topic && folded(topic) === folded(typed.trim()))
  const named = all.filter(({ found }) => answersTo(typed, found.title))
  const others = all.filter(({ words }) => answersTo(typed, words))
  return [...new Set([whole ?? [], named, others].flat())]
    .slice(0, mostOfAKind)
    .map(match => (match === whole ? { ...match.found, title: match.topic } : match.found))
}
