import { daysNamed } from '#shared/base/day-words'
import { answersTo } from '#shared/base/folded'
import { groupsOf } from '#shared/base/groups'
import { productionOf } from '#shared/events/production-of'
import { timeZoneNow } from '../../stores/terminal'
import { terminal } from '../../transport'
import { dayAndYear, timeOfDay, venueNow } from '../../ui/dates'
import { mostOfAKind, type SearchResult } from '../../ui/finder'
import { productionPath, productionReportPath } from '../../ui/paths'
import { productionText as text } from '../../ui/text/later'
import { dateOrder } from '../../ui/typed-moment'
import { layoutPath } from '../halls/paths'

/**
 * Finds the plans of matching halls, and the pages and reports of matching productions. Past productions are included
 * only if no upcoming one matches.
 */
export async function findInProgramme(typed: string): Promise<SearchResult[]> {
  const { schedule, plans } = await terminal.events.choices()
  const coming = schedule.filter(({ name }) => answersTo(typed, name))
  // Past events have to be loaded, so search them only if no upcoming event matches.
  const { events: past = [] } =
    coming.length > 0
      ? {}
      : await terminal.events.list({ which: 'over', text: typed, offset: 0, limit: mostOfAKind })
  // The list also matches on location, type or date alone, so filter its results by name.
  const withoutDate = daysNamed(typed, venueNow(), timeZoneNow(), dateOrder)?.rest || typed
  const named = [...coming, ...past.filter(({ name }) => answersTo(withoutDate, name))]
  const productions = [...groupsOf(named, productionOf)].flatMap(([id, [next]]) => {
    if (!next) return []
    const run = {
      title: next.name,
      aside: `${dayAndYear(next.start, timeZoneNow())}, ${timeOfDay(next.start, timeZoneNow())}`,
    }
    return [
      { ...run, detail: text.card.page, path: productionPath(id) },
      { ...run, detail: text.page.report, path: productionReportPath(id) },
    ]
  })
  const halls = plans
    .filter(plan => plan.isPublished && answersTo(typed, plan.hallName))
    .map(plan => ({ title: plan.hallName, detail: plan.layoutName, path: layoutPath(plan) }))
  return [productions, halls]
    .flatMap(results => results.slice(0, mostOfAKind))
    .map(one => ({ ...one, id: one.path }))
}
