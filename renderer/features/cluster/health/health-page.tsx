import { useEffect, useState } from 'react'
import type { ClusterHealth } from '#shared/cluster/contract'
import { isMakingRoom, pausingIn } from '#shared/cluster/space-left'
import { followCluster, useCluster } from '../../../stores/cluster'
import { useComputers } from '../../../stores/computers'
import { useTerminal } from '../../../stores/terminal'
import { Chip } from '../../../ui/chip'
import { Page } from '../../../ui/page'
import { healthText as text } from '../../../ui/text/later'
import { useNow } from '../../../ui/use-now'
import { ComputersCard } from '../../computers/computers-card'
import { TaskCallout } from '../maintenance/task-callout'
import { ReadyButton } from '../readiness/ready-button'
import { AnswerCards } from './answer-cards'
import { agoText, computersOf } from './answers'
import { DrillCard } from './drill-card'
import { EventsCard } from './events-card'
import { NodeCard } from './node-card'
import { ToDoCard } from './to-do-card'

const shownForMs = 30 * 60_000

/** The progress and result of reclaiming space. A failure is shown under "To do now", next to the problem it was meant to fix. */
function RoomMade({ task }: Pick<ClusterHealth, 'task'>) {
  const now = useNow(60_000)
  const isShown = task && (isMakingRoom(task) || (task.room && now - Date.parse(task.since) < shownForMs))
  return isShown ? <TaskCallout task={task} /> : null
}

/** Shows whether the venue can sell tonight, and the state of its nodes. */
export function HealthPage() {
  const health = useCluster(state => state.health)
  useEffect(followCluster, [])
  return (
    <Page
      title={text.title}
      intro={
        health && health.runBy !== 'computers'
          ? text.intro(health.nodes.length, computersOf(health))
          : undefined
      }
      actions={
        <>
          {health && <Measured at={health.at} />}
          <ReadyButton />
        </>
      }
    >
      {health && <Health health={health} />}
    </Page>
  )
}

function Health({ health }: { health: ClusterHealth }) {
  const history = useCluster(state => state.history)
  const topology = useComputers(state => state.topology)
  const computers = topology && topology.way !== 'others' && <ComputersCard topology={topology} />
  const [isAdvanced, setIsAdvanced] = useState(false)
  // The diagram of the computers shows the same information in plain language.
  const nodes = topology?.isShared && !isAdvanced ? [] : health.nodes
  return (
    <>
      <AnswerCards health={health} />
      <div className="grid min-h-0 grow grid-cols-[minmax(0,1fr)_--spacing(75)] gap-2.5">
        {/* biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls must be reachable by keyboard */}
        <section aria-label={text.nodes} tabIndex={0} className="min-h-0 overflow-auto">
          <div className="grid grid-cols-1 gap-2.5">
            {topology?.isShared && computers}
            <RoomMade task={health.task} />
            <DrillCard health={health} />
            <ToDoCard health={health} />
            {!topology?.isShared && computers}
            <div className="grid grid-cols-[repeat(auto-fill,minmax(--spacing(56),1fr))] items-start gap-2.5">
              {nodes.map(node => (
                <NodeCard
                  key={node.endpoint ?? node.name}
                  {...{ node, isAdvanced, points: history.get(node.name) ?? [] }}
                  isPausing={node.name === pausingIn(health.task)}
                />
              ))}
            </div>
            <Chip
              pressed={isAdvanced}
              className="justify-self-start"
              onClick={() => setIsAdvanced(!isAdvanced)}
            >
              {text.advanced}
            </Chip>
          </div>
        </section>
        <EventsCard events={health.events} />
      </div>
    </>
  )
}

/** The age of the data shown. The data stops updating when there is no connection to the till. */
function Measured({ at }: { at: string }) {
  const now = useNow(1_000)
  const terminalId = useTerminal(state => state.welcome?.terminalId ?? '')
  return (
    <p className="whitespace-nowrap pt-1 text-ink-faint text-meta">
      {text.measured(agoText(at, now), terminalId)}
    </p>
  )
}
