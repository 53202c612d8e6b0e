import { SideScreen } from '../../declared/side-screen'
import { clusterText } from '../../ui/text/later'
import { AccessPage } from '../../features/tills/access/access-page'
import { BackupsPage } from '../../features/backups/backups-page'
import { HealthPage } from '../../features/cluster/health/health-page'
import { MaintenancePage } from '../../features/cluster/maintenance/maintenance-page'
import { ProofPage } from '../../features/cluster/proof/proof-page'
import { TillsPage } from '../../features/tills/tills-page'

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
