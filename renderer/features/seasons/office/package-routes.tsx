import { Route, Switch } from 'wouter'
import { terminal } from '../../../transport'
import { Callout } from '../../../ui/banner'
import { FailureCallout } from '../../../ui/failure-callout'
import { Page } from '../../../ui/page'
import { seasonsText } from '../../../ui/text/later'
import { useRead } from '../../../ui/use-latest'
import { BackLink } from '../../settings/parts/back-link'
import { PackageForm } from './package-form'
import { PackagePage } from './package-page'
import { PackagesPage } from './packages-page'
import { packagesPath } from './paths'

const text = seasonsText.packages

/** The pages under Manage → Packages. They share a single query for the venue's packages. */
export function PackageRoutes() {
  const { answer, state, run } = useRead(() => terminal.seasons.list({}))
  if (!answer)
    return (
      <Page title={text.title} intro={text.intro}>
        <FailureCallout state={state} />
      </Page>
    )
  const { packages } = answer
  const shared = { packages, onChanged: run }
  const page = (Shown: typeof PackagePage) => (named: { packageId: string }) => {
    const pack = packages.find(({ packageId }) => packageId === named.packageId)
    return pack ? (
      <Shown key={pack.packageId} pack={pack} {...shared} />
    ) : (
      <Page title={text.title} before={<BackLink href={packagesPath} label={text.title} />}>
        <Callout tone="warn" title={text.notFound} />
      </Page>
    )
  }
  return (
    <Switch>
      <Route path={`${packagesPath}/new`}>
        <PackageForm {...shared} />
      </Route>
      <Route path={`${packagesPath}/:packageId/change`}>{page(PackageForm)}</Route>
      <Route path={`${packagesPath}/:packageId`}>{page(PackagePage)}</Route>
      <Route>
        <PackagesPage packages={packages} />
      </Route>
    </Switch>
  )
}
