import { Suspense } from 'react'
import { Link, matchRoute, Redirect, Route, Switch, useLocation, useRouter } from 'wouter'
import { classes } from '../ui/classes'
import { KeysWait } from '../ui/next-screen'
import { laterText } from '../ui/text/later'
import { addressOf, inOrder, type SidePage } from './feature'
import { useDeclared } from './features'

type SideScreenEntry = NonNullable<SidePage['entry']> & { path: string }

/**
 * A screen made up of the pages declared under a path, with grouped navigation on the left and the current page beside
 * it. A page with `data-whole-width` hides the navigation.
 */
export function SideScreen({ label, under }: { label: string; under: string }) {
  const own = useDeclared('pages').filter(({ path }) => path.startsWith(`${under}/`))
  const pages = [...own.filter(({ entry }) => !entry), ...own.filter(({ entry }) => entry)]
  const entries = inOrder(own.flatMap(({ path, entry }) => (entry ? { ...entry, path } : [])))
  const first = entries[0]
  const [location] = useLocation()
  const { parser } = useRouter()
  const covers = ({ path }: { path: string }, address: string) => matchRoute(parser, path, address)[0]
  const here = pages.find(page => covers(page, location))?.partOf ?? location
  return (
    <div className="group/side grid h-full grid-cols-[--spacing(49)_minmax(0,1fr)] has-data-whole-width:grid-cols-1">
      <nav
        aria-label={label}
        className="grid content-start gap-1.5 overflow-y-auto border-line border-r bg-surface p-2 group-has-data-whole-width/side:hidden"
      >
        {[...new Set(entries.map(({ group }) => group))].map(group => (
          <div key={group} className="border-line not-first:border-t not-first:pt-1.5">
            <p className="px-2 py-1 font-semibold text-[11px] text-ink-faint uppercase leading-4 tracking-wider">
              {laterText.manageText.groups[group]}
            </p>
            {entries.map(
              page =>
                page.group === group && <PageLink key={page.path} page={page} isHere={covers(page, here)} />,
            )}
          </div>
        ))}
      </nav>
      <Switch>
        {pages.map(({ path, Component }) => (
          <Route key={path} path={path}>
            <Suspense key={path} fallback={<KeysWait />}>
              <Component />
            </Suspense>
          </Route>
        ))}
        <Route>{first && <Redirect to={addressOf(first)} replace />}</Route>
      </Switch>
    </div>
  )
}

function PageLink({ page, isHere }: { page: SideScreenEntry; isHere: boolean }) {
  return (
    <Link
      href={addressOf(page)}
      aria-current={isHere ? 'page' : undefined}
      className={classes(
        'flex h-7 items-center justify-between rounded-control px-2 transition-colors',
        isHere ? 'bg-accent-soft font-[550] text-accent' : 'text-ink-soft hover:bg-hover hover:text-ink',
      )}
    >
      {page.name(laterText)}
      {page.Mark && <page.Mark />}
    </Link>
  )
}
