import { useEffect } from 'react'
import { Route, Switch } from 'wouter'
import { decodedPart } from '../../ui/paths'
import { ListPage } from './list-page'
import { NewPersonPage } from './new-person-page'
import { PersonPage } from './person/person-page'
import { ErasurePage } from './rights/erasure-page'
import { ExportPage } from './rights/export-page'
import { RetentionPage } from './rights/retention-page'
import { setSearched } from './searched'
import { useIsManager } from './use-is-manager'

/** The venue's customers: a list, and a page for each customer. */
export function CustomersScreen() {
  const isManager = useIsManager()
  useEffect(() => () => setSearched(''), [])
  return (
    <div className="mx-auto grid h-full max-w-300 grid-cols-1 grid-rows-1 print:block">
      <Switch>
        <Route path="/customers/of/:who/:part?">
          {({ who, part }) => {
            const Shown = (isManager && part && ofManagers.get(part)) || PersonPage
            return <Shown key={who} username={decodedPart(who)} />
          }}
        </Route>
        <Route path="/customers/new" component={NewPersonPage} />
        {isManager && <Route path="/customers/retention" component={RetentionPage} />}
        <Route component={ListPage} />
      </Switch>
    </div>
  )
}

const ofManagers = new Map([
  ['export', ExportPage],
  ['erasure', ErasurePage],
])
