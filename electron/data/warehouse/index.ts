import { Refusal } from '#shared/contract/refusals'
import type { WarehouseState } from '#shared/reports/contract'
import type { Connection } from '../../cluster/etcd/model'
import type { Log } from '../../platform/logging/log'
import { type OwnProcess, startProcess } from '../../platform/processes'
import { type ObservableState, toldState } from '../replica'
import type { FromWarehouse, ProcessCalls, ToWarehouse, WarehouseCalls, WarehousePlan } from './protocol'
import { type StandIn, standIn } from './stand-in'

/**
 * This terminal's reporting copy. It is maintained by a separate process, which starts on the first request. The process
 * ends when it is idle, and starts again at the next request or the next change that affects the reports.
 */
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

interface WarehouseOptions {
  connection: Connection
  /** The file, or `:memory:`. */
  file: string
  log: Log
  /** The venue's time, which decides what a report counts as today. */
  now?: () => number
  /** The process ends after this long without a reader or a change. The default outlasts the gaps in a queue. */
  idleMs?: number
}

export function createWarehouse(options: WarehouseOptions): Warehouse {
  const { connection, file, log, now = Date.now, idleMs = 5 * 60_000 } = options
  const plan = (): WarehousePlan => ({ file, ...connection.access })
  const asked = new Map<number, PendingRequest>()
  const { set: setState, ...told } = toldState<WarehouseState>({ phase: 'opening' })
  let child: OwnProcess<ToWarehouse> | undefined
  let lastId = 0
  let readers = 0
  let usedAtMs = 0
  let idleCheck: ReturnType<typeof setInterval> | undefined
  /** The revision that the process was started for. It is not idle before it has got that far. */
  let neededRevision = 0
  let watching: StandIn | undefined
  /** The previous process locks the file until it has ended. */
  let ending: Promise<void> = Promise.resolve()

  function send(message: ToWarehouse) {
    const to = child
    void ending.then(() => to === child && to?.send(message))
  }

  function start() {
    if (child) return
    const resumption = watching?.close()
    watching = undefined
    setState({ phase: 'opening' })
    child = startProcess<ToWarehouse, FromWarehouse>({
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
    send({ type: 'begin', plan: plan(), resumption })
    idleCheck = setInterval(endIfIdle, idleMs / 10)
  }

  const isUnused = () => readers === 0 && performance.now() - usedAtMs >= idleMs

  async function endIfIdle() {
    const idle = child
    if (!idle || !isUnused()) return
    // The request is refused only if the process has ended in the meantime.
    const bookmark = await ask('bookmark', idleMs).catch(() => undefined)
    if (!bookmark || bookmark.position.revision < neededRevision || idle !== child || !isUnused()) return
    ending = idle.end()
    forget()
    setState({ phase: 'opening' })
    watching = standIn(connection, log, bookmark, revision => {
      neededRevision = revision
      start()
    })
  }

  function inUse<T>(work: Promise<T>): Promise<T> {
    readers++
    return work.finally(() => {
      readers--
      usedAtMs = performance.now()
    })
  }

  function forget() {
    child = undefined
    clearInterval(idleCheck)
    for (const { reject } of asked.values()) reject(new Refusal('REPORTS_NOT_READY', {}))
    asked.clear()
  }

  /** The next request starts a new process. Until then the state reports the failure. */
  function ended(how: string) {
    forget()
    log.warn({ 'event.action': 'warehouse-ended' }, `The reporting process ${how}`)
    setState({ phase: 'failed', problem: `The reports’ process ${how}` })
  }

  function ask<Call extends keyof ProcessCalls>(call: Call, ...[input]: Parameters<ProcessCalls[Call]>) {
    start()
    const id = ++lastId
    return new Promise((resolve, reject) => {
      asked.set(id, { resolve, reject })
      send({ type: 'ask', id, call, input, nowMs: now() })
    }) as ReturnType<ProcessCalls[Call]>
  }

  return {
    state() {
      start()
      return told.state()
    },
    changed: (known, signal) => inUse(told.changed(known, signal)),
    pid: () => child?.pid,
    connectAnew: () => send({ type: 'begin', plan: plan() }),
    read: questions => inUse(ask('read', questions)),
    rebuild: () => inUse(ask('rebuild')),
    query: sql => inUse(ask('query', sql)),
    writeSummary: plan => inUse(ask('writeSummary', plan)),
    async close() {
      watching?.close()
      clearInterval(idleCheck)
      // The process may be killed during a long query, which does not damage its file.
      await Promise.all([ending, child?.end()])
      forget()
    },
  }
}
