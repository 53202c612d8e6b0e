import { useId, useState } from 'react'
import { Link } from 'wouter'
import { classes } from '../../ui/classes'
import { useAsOrderOrigin } from '../../ui/order-origin'
import { appText } from '../../ui/text'
import { reportsText } from '../../ui/text/later'
import { pathOf } from './pages'
import { addressOf, carriedOn } from './rules/asked'
import { useAsked } from './use-asked'
import { type ReportTopic, type ReportViewSpec, topics } from './views'

type HrefOf = (view: ReportViewSpec) => string

/** The filter carries over from one view to the next, even by way of a view that opens unfiltered. */
export function useHrefOf(here: ReportViewSpec | undefined): HrefOf {
  const [asked] = useAsked()
  const [before, setBefore] = useState(asked)
  if (!here?.opensUnfiltered && addressOf('', before) !== addressOf('', asked)) setBefore(asked)
  const { period, currency } = asked
  const carried = here?.isOfWholeVenue
    ? { ...(period && { period }), ...(currency && { currency }) }
    : carriedOn(asked, before)
  return ({ path, opensUnfiltered }) => addressOf(pathOf(path), opensUnfiltered ? {} : carried)
}

/** Lists the pages, each with the question that it answers. */
export function ReportsNav({ here, hrefOf }: { here: ReportTopic; hrefOf: HrefOf }) {
  const id = useId()
  useAsOrderOrigin(appText.screens.reports)
  return (
    <nav
      aria-label={reportsText.navigation}
      className="space-y-0.5 overflow-y-auto border-line border-r bg-surface p-2 print:hidden"
    >
      {topics.map(topic => (
        <Link
          key={topic.name}
          href={hrefOf(topic.views[0])}
          aria-describedby={`${id}-${topic.views[0].path}`}
          aria-current={topic === here ? 'page' : undefined}
          className={classes(
            'block rounded-control px-2 py-2 -outline-offset-2 transition-colors',
            topic === here ? 'bg-accent-soft text-accent' : 'hover:bg-hover',
          )}
        >
          <span className="block text-label">{topic.name}</span>
          <span
            aria-hidden
            id={`${id}-${topic.views[0].path}`}
            className="block narrow:hidden text-ink-soft text-meta"
          >
            {topic.question}
          </span>
        </Link>
      ))}
    </nav>
  )
}

/** The tabs for a page with several views. */
export function ViewTabs({
  topic,
  here,
  hrefOf,
}: {
  topic: ReportTopic
  here: ReportViewSpec
  hrefOf: HrefOf
}) {
  if (topic.views.length < 2) return null
  return (
    <nav
      aria-label={reportsText.views}
      className="flex shrink-0 overflow-x-auto border-line border-b bg-surface px-1.5 print:hidden"
    >
      {topic.views.map(view => (
        <Link
          key={view.path}
          href={hrefOf(view)}
          aria-current={view === here ? 'page' : undefined}
          className={classes(
            'flex h-9 items-center whitespace-nowrap border-b-2 px-2.5 pt-0.5 text-label -outline-offset-2 transition-colors',
            view === here ? 'border-accent text-accent' : 'border-transparent text-ink-soft hover:text-ink',
          )}
        >
          {view.name}
        </Link>
      ))}
    </nav>
  )
}
