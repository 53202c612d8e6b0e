import type { DemoEdition } from '#shared/demo/edition'
import type { SecretStore } from '../../cluster/data-folder'
import type { ClusterAccess } from '../../cluster/etcd/access/model'
import type { Clock } from '../../platform/clock'
import type { Log } from '../../platform/logging/log'
import type { SystemPrinters } from '../../services/paper/system/host'
import type { PageFiles } from '../web/serving/page-files'

export interface AppOptions extends Partial<ClusterAccess> {
  /** This terminal's data folder, which the caller has already claimed. */
  dataDir: string
  /** The subfolder of `dataDir` that contains the terminal's files for this cluster. Default: the data folder itself. */
  folder?: string | undefined
  /** Protects the cluster password that an admin saves on this till. */
  secrets?: SecretStore | undefined
  /** The system's printers, if the host can print to them. */
  printers?: SystemPrinters | undefined
  /** Fill an empty cluster with the demo venue. */
  demo?: boolean | undefined
  demoEdition?: DemoEdition | undefined
  /** The number of etcd processes in the embedded cluster. */
  nodes?: 1 | 3 | 5 | undefined
  /** Whether a user is present to decide what to do if this computer's nodes fail to start. */
  isAttended?: boolean | undefined
  /** If the application has a window, the node agent outlives it, because users close windows without meaning to stop the venue. */
  hasWindow?: boolean | undefined
  /** Whether the host runs as a kiosk. */
  isWindow?: boolean | undefined
  /** The built pages, used to serve the kiosk on the venue's network. */
  files?: PageFiles | undefined
  /** Called with the cluster's access details whenever they change. */
  onCluster?: ((access: ClusterAccess) => void) | undefined
  version: string
  log: Log
  clock?: Clock | undefined
  /** The URL of a stand-in that takes Stripe's place. No host sets it. */
  stripeAt?: string | undefined
}
