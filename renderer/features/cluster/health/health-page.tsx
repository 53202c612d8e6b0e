import { useEffect, useState } from 'react'
import type { ClusterHealth } from '#shared/cluster/contract'
import { slotMs } from '#shared/cluster/history'
import { isMakingRoom } from '#shared/cluster/space-left'
import { followClosely, useCluster } from '../../../stores/cluster'
import { useComputers } from '../../../stores/computers'
import { useTerminal } from '../../../stores/terminal'
import { Page } from '../../../ui/page'
import { healthText as text } from '../../../ui/text/later'
import { useNow } from '../../../ui/use-now'
import { ComputersCard } from '../../computers/computers-card'
import { VotesQuestion } from '../../computers/votes-question'
import { TaskCallout } from '../maintenance/task-callout'
import { ReadyButton } from '../readiness/ready-button'
import { AnswerCards } from './answer-cards'
import { agoText, computersOf } from './answers'
import { DrillCard } from './drill-card'
import { EventsCard } from './events-card'
import { HistoryCard, type Minutes } from './history-card'
import { NodeTable } from './node-table'
import { periodsOf } from './periods'
import { ToDoCard } from './to-do-card'

const shownForMs = 30 * 60_000

/** The progress and result of reclaiming space. A failure is shown under "Action needed", next to the problem it was meant to fix. */
function RoomMade({ task }: Pick<ClusterHealth, 'task'>) {
  const now = useNow(60_000)
  const isShown = task && (isMakingRoom(task) || (task.room && now - Date.parse(task.since) < shownForMs))
  return isShown ? <TaskCallout task={task} /> : null
}

/** Shows whether the venue can sell tonight, and the state of its nodes. */
export function HealthPage() {
  const health = useCluster(state => state.health)
  useEffect(followClosely, [])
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
  const [chosenMinutes, setChosenMinutes] = useState<Minutes>()
  // A till that has only just started would fill a sliver of the hour.
  const minutes = chosenMinutes ?? (history.length * slotMs > 10 * 60_000 ? 60 : 10)
  const periods = periodsOf(history, minutes)
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls must be reachable by keyboard
    <section aria-label={text.title} tabIndex={0} className="min-h-0 overflow-auto">
      <div className="grid grid-cols-1 gap-2.5">
        <AnswerCards health={health} />
        <RoomMade task={health.task} />
        <ToDoCard health={health} />
        {topology?.asksForVotes && topology.canSell && <VotesQuestion />}
        <NodeTable health={health} periods={periods} />
        <div className="grid grid-cols-[minmax(0,1fr)_--spacing(75)] gap-2.5">
          <div className="grid grid-cols-1 content-start gap-2.5">
            <HistoryCard periods={periods} minutes={minutes} onMinutes={setChosenMinutes} />
            {topology && topology.way !== 'others' && <ComputersCard topology={topology} />}
          </div>
          {/* The events scroll within the height of the left column. */}
          <div className="flex min-h-96 flex-col gap-2.5 contain-size *:last:grow">
            <DrillCard health={health} />
            <EventsCard events={health.events} />
          </div>
        </div>
      </div>
    </section>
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
