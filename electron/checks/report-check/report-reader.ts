/** Builds the reporting database and reads its reports, while the report check calculates its figures on another core. */
import type { ReportValue } from '#shared/reports/value'
import { connect } from '../../cluster/etcd/connection'
import { ClusterFailure } from '../../cluster/etcd/model'
import { withCopyAt } from '../../data/warehouse/read-now'
import type { Store } from '../../data/warehouse/store'
import { log, workFor } from '../../platform/processes/within'
import type { FromReader, ReaderPlan, ToReader } from './reader-process'
import { reported } from './reported'

let onBuilt: (store: Store) => void
const built = new Promise<Store>(resolve => {
  onBuilt = resolve
})

/** Keeps the database open until the process exits. */
const build = ({ revision, ...access }: ReaderPlan) =>
  withCopyAt(
    connect({ ...access, seed: `reader-${process.pid}`, log }),
    revision,
    log,
    ({ store }) => new Promise<never>(() => onBuilt(store)),
  )

/** JSON would turn NaN and Infinity into null, which is compared as zero. */
const sendable = (value: ReportValue) =>
  typeof value === 'number' && !Number.isFinite(value) ? String(value) : value

async function handle(message: ToReader): Promise<void> {
  if ('plan' in message) return build(message.plan)
  const found = await reported(await built, message.wanted)
  tell({
    id: message.id,
    reports: found.map(report => ({ ...report, rows: report.rows.map(row => row.map(sendable)) })),
  })
}

function tellOf(error: Error): void {
  const failure = error instanceof ClusterFailure && { kind: error.kind, reason: error.reason }
  tell({ problem: error.message, ...(failure && { failure }) })
}

const tell = workFor<ToReader, FromReader>(
  message => void handle(message).catch(tellOf),
  async () => {},
  { isAwaited: true },
)
