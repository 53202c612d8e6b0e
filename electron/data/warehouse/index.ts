import { Refusal } from '#shared/contract/refusals'
import type { WarehouseState } from '#shared/reports/contract'
import type { Log } from '../../platform/logging/log'
import { type OwnProcess, startProcess } from '../../platform/processes'
import { type ObservableState, toldState } from '../replica'
import type { FromWarehouse, ToWarehouse, WarehouseCalls, WarehousePlan } from './protocol'

/** This terminal's reporting copy. It is maintained by a separate process, which starts on the first request. */
export interface Warehouse extends WarehouseCalls, ObservableState<WarehouseState> {
  /** The process id, while the process is running. */
  pid(): number | undefined
  /** Call when the cluster's endpoints or credentials have changed. */
  connectAnew(): void
  close(): Promise<void>
}

interface PendingRequest {
  resolve(value: unknown): void
  reject(problem: unknown): void
}

/**
 * @param plan returns the current settings for the process
 * @param now the venue's time, which decides what a report counts as today
 */
export function createWarehouse(plan: () => WarehousePlan, log: Log, now = Date.now): Warehouse {
  const asked = new Map<number, PendingRequest>()
  const { set: setState, ...told } = toldState<WarehouseState>({ phase: 'opening' })
  let child: OwnProcess<ToWarehouse> | undefined
  let lastId = 0

  function start(): OwnProcess<ToWarehouse> {
    setState({ phase: 'opening' })
    const begun = startProcess<ToWarehouse, FromWarehouse>({
      script: 'warehouse',
      source: import.meta.dirname,
      log,
      onEnd: ended,
      onMessage(message) {
        if (message.type === 'state') return setState(message.state)
        const own = asked.get(message.id)
        asked.delete(message.id)
        if (message.type === 'answer') own?.resolve(message.value)
        else if (message.detail === undefined) own?.reject(new Refusal('REPORTS_NOT_READY', {}))
        else own?.reject(new Refusal('QUERY_FAILED', { detail: message.detail }))
      },
    })
    begun.send({ type: 'begin', plan: plan() })
    return begun
  }

  function forget() {
    child = undefined
    for (const { reject } of asked.values()) reject(new Refusal('REPORTS_NOT_READY', {}))
    asked.clear()
  }

  /** The next request starts a new process. Until then the state reports the failure. */
  function ended(how: string) {
    forget()
    log.warn({ 'event.action': 'warehouse-ended' }, `The reporting process ${how}`)
    setState({ phase: 'failed', problem: `The reports’ process ${how}` })
  }

  function ask(call: keyof WarehouseCalls, input?: unknown): Promise<unknown> {
    child ??= start()
    const id = ++lastId
    return new Promise((resolve, reject) => {
      asked.set(id, { resolve, reject })
      child?.send({ type: 'ask', id, call, input, nowMs: now() })
    })
  }

  return {
    state() {
      child ??= start()
      return told.state()
    },
    changed: told.changed,
    pid: () => child?.pid,
    connectAnew: () => child?.send({ type: 'begin', plan: plan() }),
    read: questions => ask('read', questions) as ReturnType<WarehouseCalls['read']>,
    rebuild: () => ask('rebuild') as Promise<void>,
    query: sql => ask('query', sql) as ReturnType<WarehouseCalls['query']>,
    writeSummary: plan => ask('writeSummary', plan) as ReturnType<WarehouseCalls['writeSummary']>,
    async close() {
      // The process may be killed during a long query, which does not damage its file.
      await child?.end()
      forget()
    },
  }
}
