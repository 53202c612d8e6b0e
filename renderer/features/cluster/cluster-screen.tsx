import { SideScreen } from '../../ui/side-screen'
import { clusterText } from '../../ui/text/later'
import { AccessPage } from './access/access-page'
import { BackupsPage } from './backups/backups-page'
import { HealthPage } from './health/health-page'
import { MaintenancePage } from './maintenance/maintenance-page'
import { ProofPage } from './proof/proof-page'
import { TillsPage } from './tills/tills-page'

/** The cluster's screen, for admins: a navigation with one page beside it. */
export function ClusterScreen() {
  const { pages, navigation } = clusterText
  return (
    <SideScreen
      label={navigation}
      pages={[
        { path: '/cluster/health', name: pages.health, Component: HealthPage },
        { path: '/cluster/backups', name: pages.backups, Component: BackupsPage },
        { path: '/cluster/proof', name: pages.proof, Component: ProofPage },
        { path: '/cluster/maintenance', name: pages.maintenance, Component: MaintenancePage },
        { path: '/cluster/tills', name: pages.tills, Component: TillsPage },
        { path: '/cluster/access', name: pages.access, Component: AccessPage },
      ]}
    />
  )
}
