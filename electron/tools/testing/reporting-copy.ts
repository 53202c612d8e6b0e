import { businessDays } from '#shared/base/business-day'
import type { Connection } from '../../cluster/etcd/model'
import { type Loader, type LoaderState, startLoader } from '../../data/warehouse/loader'
import { tables } from '../../data/warehouse/schema/tables'
import { openStore, type Store } from '../../data/warehouse/store'
import { caughtUp } from './caught-up'
import { quietLog } from './log'

/** An in-process reporting copy, for a venue in the UTC time zone. */
export interface ReportingCopy extends AsyncDisposable {
  readonly loader: Loader
  readonly store: Store
  /** The states that the loader has reported so far. */
  readonly states: readonly LoaderState[]
  /**
   * The rows of each table once the copy has reached `revision` (default: the cluster's latest). Omits data that the
   * cluster no longer has.
   */
  content(revision?: number): Promise<Record<string, unknown[]>>
}

/** @param file a store to resume from; by default the copy is in memory */
export async function keepReportingCopy(keys: Connection, file = ':memory:'): Promise<ReportingCopy> {
  const store = await openStore(file, 'UTC')
  const states: LoaderState[] = []
  const loader = await startLoader({
    connection: keys,
    store,
    momentOf: businessDays('UTC', '04:00'),
    log: quietLog,
    onState: state => states.push(state),
  })
  return {
    loader,
    store,
    states,
    async content(revision) {
      await (revision === undefined ? caughtUp(keys, loader) : loader.reached(revision))
      return store.read(async reader => {
        const found: Record<string, unknown[]> = {}
        for (const { name } of tables.filter(({ endsIn }) => endsIn === undefined))
          found[name] = (await reader.runAndReadAll(`FROM ${name} ORDER BY ALL`)).getRowObjectsJson()
        return found
      })
    },
    async [Symbol.asyncDispose]() {
      await loader.close()
      store.close()
    },
  }
}
