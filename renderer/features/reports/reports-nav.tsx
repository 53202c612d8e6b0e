import { Link, useRoute } from 'wouter'
import { classes } from '../../ui/classes'
import { reportsText } from '../../ui/text/later'
import { type PageName, pathOf, reportPages } from './pages'
import { addressOf } from './rules/asked'
import { useAsked } from './use-asked'

const first = [
  ['overview', reportsText.overview],
  ['day', reportsText.pages.day],
  ['bookings', reportsText.pages.bookings],
] as const
const groups = Object.entries(reportsText.groups).map(([group, title]) => {
  const own = Object.entries(reportPages).filter(([, page]) => page.group === group)
  const names = own.map(
    ([name]) => [name as PageName, reportsText.pages[name as keyof typeof reportPages]] as const,
  )
  return { title, names: group === 'today' ? [...first, ...names] : names }
})

/** Lists every report by its short name. The filter carries over from one report to the next. */
export function ReportsNav() {
  return (
    <nav
      aria-label={reportsText.navigation}
      className="overflow-y-auto border-line border-r bg-surface p-2 print:hidden"
    >
      {groups.map(({ title, names }) => (
        <section key={title} aria-label={title} className="pb-2">
          <h2 className="px-2 pt-1.5 pb-1 font-semibold text-ink-faint text-meta">{title}</h2>
          {names.map(([name, shown]) => (
            <NavLink key={name} name={name} shown={shown} />
          ))}
        </section>
      ))}
    </nav>
  )
}

function NavLink({ name, shown }: { name: PageName; shown: string }) {
  const [isHere] = useRoute(pathOf(name))
  const [asked] = useAsked()
  return (
    <Link
      href={addressOf(pathOf(name), asked)}
      aria-current={isHere ? 'page' : undefined}
      className={classes(
        'flex h-7 items-center rounded-control px-2 -outline-offset-2 transition-colors',
        isHere ? 'bg-accent-soft font-[550] text-accent' : 'text-ink-soft hover:bg-hover hover:text-ink',
      )}
    >
      {shown}
    </Link>
  )
}
