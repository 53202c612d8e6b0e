import { PowerOff } from 'lucide-react'
import { useState } from 'react'
import { Link } from 'wouter'
import type { ClusterHealth } from '#shared/cluster/contract'
import { beginClusterTask } from '../../../stores/cluster'
import { useTerminal } from '../../../stores/terminal'
import { Button } from '../../../ui/button'
import { Card } from '../../../ui/card'
import { FailureCallout } from '../../../ui/failure-callout'
import { clusterText, healthText, maintenanceText } from '../../../ui/text/later'
import { useAction } from '../../../ui/use-action'
import { taskSentence } from '../maintenance/task-sentence'
import { canBeDone } from '../maintenance/tasks'

const text = healthText.drill

/** The leader failure drill, and the result of the last run. Only the till that runs the nodes can stop a node. */
export function DrillCard({ health }: { health: ClusterHealth }) {
  const { nodes, task, mayFail, runBy, mayMaintain } = health
  const { state, busy, run } = useAction(beginClusterTask)
  if (!canBeDone('drill', runBy) || !mayMaintain) return null
  const leader = nodes.find(({ role, answers }) => answers && role === 'leader')
  const drill = task?.task.task === 'drill' ? task : undefined
  const isAlone = nodes.length === 1
  const isSpared = leader !== undefined && mayFail.nodes > 0
  // Hide this card during a real failure, to leave room for the to-do list.
  const savesNothing = nodes.some(({ findings }) =>
    findings.some(({ is }) => is === 'full' || is === 'corrupt'),
  )
  if ((savesNothing || (!isSpared && !isAlone)) && drill?.phase !== 'running') return null
  const offer = isAlone ? text.alone : text.says(leader?.name ?? '')
  return (
    <Card className="shrink-0">
      <FailureCallout state={state} />
      <div className="flex flex-wrap items-center gap-x-3 gap-y-2 px-4 py-2.5">
        <div className="w-full">
          <h2 className="text-label">{text.title}</h2>
          <p aria-live="polite" className="text-ink-soft">
            {(drill && !isAlone && taskSentence(drill)) || offer}
          </p>
        </div>
        {isAlone ? (
          <Link href="/cluster/maintenance" className="text-accent text-label underline">
            {clusterText.pages.maintenance}
          </Link>
        ) : (
          <StopButton
            isFree={isSpared && !busy && task?.phase !== 'running'}
            onStop={() => leader && void run({ task: 'drill', node: leader.name })}
          />
        )}
      </div>
    </Card>
  )
}

/** Needs a second press to confirm, because in a real venue customers may be waiting. */
function StopButton({ isFree, onStop }: { isFree: boolean; onStop(): void }) {
  const isDemo = useTerminal(state => Boolean(state.welcome?.demoUsers.length))
  const [isAsked, setIsAsked] = useState(false)
  const press = () => {
    const isMeant = isDemo || isAsked
    setIsAsked(!isMeant)
    if (isMeant) onStop()
  }
  return (
    <>
      <Button
        kind={isAsked ? 'danger' : 'plain'}
        icon={<PowerOff size={15} aria-hidden />}
        disabled={!isFree}
        onClick={press}
      >
        {isAsked ? text.confirm : text.stop}
      </Button>
      {isAsked && (
        <Button kind="quiet" onClick={() => setIsAsked(false)}>
          {maintenanceText.cancel}
        </Button>
      )}
    </>
  )
}
