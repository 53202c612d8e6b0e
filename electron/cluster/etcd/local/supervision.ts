import { setTimeout as delay } from 'node:timers/promises'
import type { Log } from '../../../platform/logging/log'
import { endLeftovers } from './leftovers'
import { type Supervisor, spawnSupervisor } from './supervisor-process'
import type { NodeEvent, NodePlan, SupervisorPlan } from './supervisor-protocol'
import type { NodeNote } from './who-starts'

const firstBackoffMs = 250
const lastBackoffMs = 15_000

/** The nodes of one cluster. A supervisor keeps them running, and is itself replaced if it dies. */
export interface NodeSupervision {
  begin(plan: SupervisorPlan): void
  /** Restarts a stopped node, or adds a new node to the plan and starts it. */
  start(node: NodePlan): void
  /** Records a node's log position. The node is never restarted if its data is behind that position. */
  note(name: string, note: NodeNote): void
  /** Kills a node and leaves it down until `start` is called or the cluster restarts. */
  stop(name: string): void
  /** Permanently stops the nodes and their supervisor. */
  end(): Promise<void>
}

/**
 * Starts a supervisor immediately, so that it boots while its plan is being prepared.
 * @param onEvent called whenever a node starts or exits, including nodes that lost their supervisor.
 */
export function supervise(log: Log, onEvent: (event: NodeEvent) => void): NodeSupervision {
  const running = new Set<string>()
  const observe = (event: NodeEvent) => {
    if (event.type === 'started') running.add(event.name)
    else running.delete(event.name)
    onEvent(event)
  }
  let supervisor: Supervisor = spawnSupervisor(log, observe)
  const ending = new AbortController()

  /** The current plan. A replacement supervisor starts with it. */
  let wanted: SupervisorPlan | undefined

  const keep = async (plan: SupervisorPlan) => {
    wanted = plan
    supervisor.order({ order: 'begin', plan })
    for (let backoffMs = firstBackoffMs; ; backoffMs = Math.min(2 * backoffMs, lastBackoffMs)) {
      await supervisor.gone
      if (ending.signal.aborted) return
      log.error(
        { 'event.action': 'cluster-supervisor-lost' },
        'the node supervisor exited; starting a new one',
      )
      await endLeftovers(plan.recordPath, log)
      for (const name of running) {
        observe({ type: 'exited', name, exitCode: null, signal: 'SIGKILL', restartInMs: backoffMs })
      }
      await delay(backoffMs, undefined, { signal: ending.signal }).catch(() => undefined)
      if (ending.signal.aborted) return
      supervisor = spawnSupervisor(log, observe)
      supervisor.order({ order: 'begin', plan: wanted })
    }
  }

  let kept = Promise.resolve()
  return {
    begin: plan => {
      kept = keep(plan).catch((error: unknown) => {
        log.error(
          { 'error.message': String(error) },
          'the nodes of the embedded cluster cannot be kept running',
        )
      })
    },
    start: node => {
      if (wanted) wanted = { ...wanted, nodes: [...without(wanted.nodes, node.name), node] }
      supervisor.order({ order: 'start', node })
    },
    note: (name, note) => {
      const nodes = wanted?.nodes.map(node => (node.name === name ? { ...node, note } : node))
      if (wanted && nodes) wanted = { ...wanted, nodes }
      supervisor.order({ order: 'note', name, note })
    },
    stop: name => {
      if (wanted) wanted = { ...wanted, nodes: without(wanted.nodes, name) }
      supervisor.order({ order: 'stop', name })
    },
    end: async () => {
      ending.abort()
      await supervisor.end()
      await kept
    },
  }
}

const without = (nodes: readonly NodePlan[], name: string) => nodes.filter(node => node.name !== name)
