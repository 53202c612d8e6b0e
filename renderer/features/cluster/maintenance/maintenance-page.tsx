import { useEffect, useState } from 'react'
import type { ClusterHealth, ClusterNode } from '#shared/cluster/contract'
import { pausingIn } from '#shared/cluster/space-left'
import { followClosely, useCluster } from '../../../stores/cluster'
import { Callout } from '../../../ui/banner'
import { Card } from '../../../ui/card'
import { Chip, Dot, Tag } from '../../../ui/chip'
import { Page } from '../../../ui/page'
import { computersText, healthText, maintenanceText as text } from '../../../ui/text/later'
import { EventsCard } from '../health/events-card'
import { TaskCallout } from './task-callout'
import { TaskRow } from './task-row'
import { type groups, type TaskName, tasksIn } from './tasks'

/** The maintenance tasks. Each one explains its effect on selling before it starts, then shows its progress. */
export function MaintenancePage() {
  const health = useCluster(state => state.health)
  useEffect(followClosely, [])
  return (
    <Page title={text.title} intro={text.intro}>
      {health && <Maintenance health={health} />}
    </Page>
  )
}

function Maintenance({ health }: { health: ClusterHealth }) {
  const [chosen, setChosen] = useState<TaskName>()
  const [isAdvanced, setIsAdvanced] = useState(false)
  const { runBy, mayMaintain, task, nodes, events, openBaskets } = health
  const taskGroup = (group: keyof typeof groups) => {
    const tasks = tasksIn(group, health)
    return (
      tasks.length > 0 && (
        <Card title={text.groups[group]}>
          <ul>
            {tasks.map(name => (
              <TaskRow
                key={name}
                name={name}
                nodes={nodes}
                openBaskets={openBaskets}
                isFree={mayMaintain && task?.phase !== 'running'}
                isOpen={chosen === name}
                onOpen={isOpen => setChosen(isOpen ? name : undefined)}
              />
            ))}
          </ul>
        </Card>
      )
    )
  }
  return (
    <div className="grid min-h-0 grow grid-cols-[minmax(0,1fr)_--spacing(75)] gap-2.5">
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls must be reachable by keyboard */}
      <section aria-label={text.title} tabIndex={0} className="min-h-0 overflow-auto">
        <div className="grid gap-2.5">
          {!mayMaintain && (
            <Callout tone="warn" title={text.closed}>
              {text.closedWhy}
            </Callout>
          )}
          {(runBy === 'inviting-till' || runBy === 'computers') && (
            <Card title={text.groups.nodes}>
              <p className="px-4 py-2.5">
                {runBy === 'computers' ? computersText.maintenance : text.atInviter}
              </p>
            </Card>
          )}
          {task && <TaskCallout task={task} />}
          {taskGroup('practice')}
          {taskGroup('nodes')}
          <Chip
            pressed={isAdvanced}
            className="justify-self-start"
            onClick={() => setIsAdvanced(!isAdvanced)}
          >
            {text.groups.advanced}
          </Chip>
          {isAdvanced && taskGroup('advanced')}
        </div>
      </section>
      <div className="grid min-h-0 grid-rows-[auto_minmax(0,1fr)] gap-2.5">
        <Card title={healthText.nodes}>
          <ul className="py-1">
            {nodes.map(node => (
              <NodeRow
                key={node.endpoint ?? node.name}
                node={node}
                isPausing={node.name === pausingIn(task)}
              />
            ))}
          </ul>
        </Card>
        <EventsCard events={events} />
      </div>
    </div>
  )
}

function NodeRow({ node: { name, answers, role }, isPausing }: { node: ClusterNode; isPausing: boolean }) {
  const { states, roles } = healthText
  const ofSilence = isPausing ? 'neutral' : 'danger'
  return (
    <li className="flex h-8 items-center gap-2 px-4">
      <Dot tone={answers ? 'ok' : ofSilence} />
      <span className="grow truncate text-label">{name}</span>
      <Tag tone={answers ? (role === 'leader' ? 'accent' : 'neutral') : ofSilence}>
        {answers ? (role ? roles[role] : states.well) : isPausing ? states.pausing : states.silent}
      </Tag>
    </li>
  )
}
