/** Messages about finding etcd, starting the embedded cluster, and cluster tasks that have failed. */
export const cluster = {
  readingPackages: 'Reading the Debian sid package list.',
  downloadingPackage: "Downloading the distribution's etcd package.",
  downloading: (version: string) => `Downloading etcd ${version}.`,
  downloaded: (version: string, done: string) => `Downloading etcd ${version}: ${done} MB.`,
  downloadedOf: (version: string, done: string, total: string) =>
    `Downloading etcd ${version}: ${done} of ${total} MB.`,
  unpacking: (version: string) => `Unpacking etcd ${version}.`,
  archiveAltered: (url: string, sum: string, published: string) =>
    `${url} does not match the official etcd release. Its SHA-256 is ${sum}, but should be ${published}.`,
  noEtcd: 'No usable version of etcd was found or could be downloaded.',
  withBrew: 'with "brew install etcd"',
  withPackages: "with the system's package manager",
  installEtcd: (version: string, how: string) =>
    `Install etcd ${version} from etcd.io or ${how}, and make sure it is on the PATH. Alternatively, set ETCD_BIN to the path of the etcd binary, or set TICKETCD_ETCD_MIRROR to a reachable mirror of the release folder.`,
  needsNewer: (data: string, version: string) =>
    `The data in ${data} requires etcd ${version} or later. It is not damaged and has not been changed. Install a suitable version on the PATH, or set ETCD_BIN to its location.`,
  needsVenues: (version: string) =>
    `The venue runs etcd ${version}, which this computer could not obtain. It will not store a copy of the data until it has that version, because a different one could make the data unreadable for the other computers. Connect this computer to the internet, or download the latest etcd ${version} from etcd.io and set ETCD_BIN to its location. Then restart the computer.`,
  notVenues: (source: string, version: string) =>
    `${source}: etcd ${version} is not the version that the venue runs.`,
  olderThanData: (source: string, version: string) =>
    `${source}: etcd ${version} is older than the version that wrote the data.`,
  tooOld: (source: string, version: string) => `${source}: etcd ${version} is too old for this application.`,
  olderThan: (source: string, version: string, floor: string) =>
    `${source}: etcd ${version} is older than ${floor}.`,
  tooNew: (version: string, flag: string) =>
    `etcd ${version} is too new for this application, because it does not support --${flag}. Update the application, or point ETCD_BIN to a different version of etcd.`,
  unusable: (path: string, why: string) => `${path} cannot be used: ${why}`,
  runsElsewhere: (pid: number) =>
    `This data folder's cluster is already running in another instance of the application (process ${pid}). Close that instance first.`,
  leftover: (why: string) => `A process from an earlier run is still active. ${why}`,
  portTaken: (port: number, holder: string) =>
    `This data folder's cluster needs port ${port}, which is in use by ${holder}. Close that program and try again.`,
  anotherProgram: 'another program',
  tooFewAnswered: (seconds: number) => `Not enough nodes responded within ${seconds} s.`,
  doesNotStart: (why: string) => `The embedded cluster could not start. ${why}`,
  allDataGone: 'The data for all nodes on this computer is missing.',
  intact: (node: string) => `${node} is intact`,
  noData: (node: string) => `${node} has no data`,
  olderData: (node: string) => `${node} has outdated data`,
  otherData: (node: string) => `${node} has another node’s data`,
  silent: (name: string) => `${name} is unreachable.`,
  notRunning: (node: string) => `${node} is not running.`,
  clusterSilent: 'The cluster is unreachable.',
  full: 'The database is full. Reclaim space first.',
  staysFull:
    'The venue’s data fills the whole quota. Ask your etcd administrator to raise the quota, then reclaim space again.',
  notRaised: (name: string) =>
    `${name} is reachable, but its quota has not increased. Restart the application on that computer to recalculate the quota.`,
  notAllRaised: 'One node did not respond and still has the old quota. Reclaim space again.',
  fullAtInviter:
    'The venue’s data fills the whole quota. To double the quota, reclaim space on the till that runs the nodes.',
  someNodeDamaged: 'One node’s data is corrupt. Replace that node first.',
  nodeDamaged: (node: string) => `The data on ${node} is corrupt. Replace that node to clear the alarm.`,
  aNode: 'a node',
  denied: 'This till’s etcd user does not have permission to do that. Ask your cluster administrator.',
  refused: (why: string) => `The cluster rejected the request: ${why}.`,
  tooFewInTime:
    'Not enough nodes responded in time. Check on the Health page that they are all reachable, then try again.',
  calledOff: 'The task was cancelled.',
  tooFewIntact: (needed: number, nodes: number, ...each: string[]) =>
    `At least ${needed} of ${nodes} nodes must be intact to guarantee that no sales are missing. Currently, ${each.join(', ')}.`,
}
