import { setTimeout as pause } from 'node:timers/promises'
import { Refusal } from '#shared/contract/refusals'
import type { HealthWatch } from '../../cluster/etcd/health'
import { dismissNode, joinNode, type LocalCluster, resizeCluster } from '../../cluster/etcd/local'
import { longestPause } from './longest-pause'
import { answers, expectOthers, nodeNamed, untilAnswers } from './seen-nodes'
import type { ClusterTaskRunner, TaskOf, WorkOptions } from './work'

/** How often a drill checks whether the stopped node is needed. */
const lookEveryMs = 100

type WithOwnNodes = TaskOf<'stop' | 'start' | 'drill' | 'replace' | 'resize'>

/**
 * The tasks for nodes that this application runs.
 * @throws Refusal `QUORUM_AT_RISK`, `NOT_FOUND`
 */
export function withOwnNodes(task: WithOwnNodes, options: WorkOptions): ClusterTaskRunner {
  const { connection, health, drillMs = 10_000 } = options
  const local = options.home.nodes
  const { care } = connection

  const nodesHere = (): LocalCluster => {
    if (!local) throw new Refusal('NOT_FOUND', { what: 'node of this application', id: 'node-1' })
    return local
  }
  const withoutNeeding = (name: string): LocalCluster => {
    expectOthers(health, name)
    return nodesHere()
  }
  /** Refresh now, or the next poll would show the node as unreachable, with no step to explain why. */
  const onLeft = () => health.refresh()

  switch (task.task) {
    case 'stop': {
      const nodes = withoutNeeding(task.node)
      return async step => {
        step({ is: 'down', node: task.node })
        nodes.stopNode(task.node)
        return {}
      }
    }
    case 'start': {
      const nodes = nodesHere()
      const { name } = nodeNamed(health, task.node)
      return async step => {
        step({ is: 'starting', node: name })
        // A node that is running but unresponsive has hung, so stop it first.
        if (!answers(nodeNamed(health, name))) nodes.stopNode(name)
        await nodes.startNode(name)
        await untilAnswers(health, name)
        return {}
      }
    }
    case 'drill': {
      const nodes = withoutNeeding(task.node)
      return async step => {
        const over = new AbortController()
        const measured = longestPause(connection, over.signal, options.onPause)
        try {
          step({ is: 'down', node: task.node })
          nodes.stopNode(task.node)
          await whileSpared(health, drillMs)
          step({ is: 'starting', node: task.node })
          await nodes.startNode(task.node)
          await untilAnswers(health, task.node)
        } finally {
          over.abort()
        }
        return { pauseMs: Math.round(await measured) }
      }
    }
    case 'replace': {
      const nodes = withoutNeeding(task.node)
      return async step => {
        // Remove before adding: a fourth member alongside a dead one would raise the quorum.
        await dismissNode(nodes, care, task.node, step)
        await onLeft()
        // Clear the node's alarm too, or a cluster that had corrupt data will keep refusing writes.
        await care.disarm()
        await joinNode(nodes, care, step)
        return {}
      }
    }
    case 'resize': {
      const nodes = nodesHere()
      return async step => {
        const isSilent = (name: string) => !health.nodes.some(node => node.name === name && answers(node))
        await resizeCluster(nodes, care, task.nodes, step, { isSilent, onLeft })
        return {}
      }
    }
  }
}

/** Waits for `ms`, or until another node fails and the quorum needs the stopped node. */
async function whileSpared(health: HealthWatch, ms: number): Promise<void> {
  const overAt = performance.now() + ms
  while (performance.now() < overAt && health.quorum !== 'lost') await pause(lookEveryMs)
}
