import type { SecretStore } from '../../cluster/data-folder'
import type { ClusterAccess } from '../../cluster/etcd/access/model'
import type { Clock } from '../../platform/clock'
import type { Log } from '../../platform/logging/log'
import type { SystemPrinters } from '../../services/paper/system/host'
import type { PageFiles } from '../web/serving/page-files'

export interface AppOptions extends Partial<ClusterAccess> {
  /** This terminal's own folder; the caller has claimed it. */
  dataDir: string
  /** The subfolder of `dataDir` with the terminal's files for this cluster. Default: the data folder itself. */
  folder?: string | undefined
  /** Protects the cluster password that an admin saves on this till. */
  secrets?: SecretStore | undefined
  /** The printers that the system lists, where the host can print on them. */
  printers?: SystemPrinters | undefined
  /** Fill an empty cluster with the demo venue. */
  demo?: boolean | undefined
  /** How many etcd processes the embedded cluster has. */
  nodes?: 1 | 3 | 5 | undefined
  /** A person is at the page, and can decide what to do if this computer's nodes do not start. */
  isAttended?: boolean | undefined
  /** People close a window without meaning to stop the venue, so the node agent outlasts such an application. */
  hasWindow?: boolean | undefined
  /** The host's own pages are the kiosk. */
  isWindow?: boolean | undefined
  /** The built pages, for the window in the venue's network. */
  files?: PageFiles | undefined
  /** Called with the cluster's access details whenever they change. */
  onCluster?: ((access: ClusterAccess) => void) | undefined
  version: string
  log: Log
  clock?: Clock | undefined
}
