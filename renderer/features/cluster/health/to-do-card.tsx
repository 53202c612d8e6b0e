import { Link } from 'wouter'
import type { ClusterHealth, TaskState } from '#shared/cluster/contract'
import { beginClusterTask } from '../../../stores/cluster'
import { Button } from '../../../ui/button'
import { Card } from '../../../ui/card'
import { Dot } from '../../../ui/chip'
import { FailureCallout } from '../../../ui/failure-callout'
import { outboxPath, stripePath } from '../../../ui/paths'
import {
  clusterText,
  mailText,
  maintenanceText,
  stripeText,
  healthText as text,
} from '../../../ui/text/later'
import { useAction } from '../../../ui/use-action'
import { taskSentence } from '../maintenance/task-sentence'
import type { ToDo } from './to-do'
import { useToDo } from './use-to-do'

/** The problems that need an admin now, each with its remedy. Hidden while all is well. */
export function ToDoCard({ health }: { health: ClusterHealth }) {
  const { state, busy, run } = useAction(beginClusterTask)
  const items = useToDo()
  if (items.length === 0) return null
  const isRunning = busy || health.task?.phase === 'running'
  return (
    <Card title={text.toDo}>
      <FailureCallout state={state} />
      <ul>
        {items.map(item => (
          <li
            key={item.is}
            className="flex items-center gap-3 border-line border-b px-4 py-2 last:border-b-0"
          >
            <Dot tone={item.isUrgent ? 'danger' : 'warn'} />
            <div className="min-w-0 grow">
              <p className="text-label">{item.says}</p>
              <p className="text-ink-soft">{courseOf(item, health.task) ?? item.next}</p>
            </div>
            <Help item={item} isRunning={isRunning} onTask={run} />
          </li>
        ))}
      </ul>
    </Card>
  )
}

/** The progress of the task that fixes this item, or why the task failed. */
function courseOf({ task }: ToDo, last: TaskState | undefined): string | undefined {
  if (!last || last.phase === 'done' || JSON.stringify(last.task) !== JSON.stringify(task)) return undefined
  const sentence = taskSentence(last)
  return last.phase === 'running' ? sentence : `${text.didNotHelp} ${sentence}`
}

/** The items whose details are outside the Cluster screen. */
const elsewhere: Partial<Record<ToDo['is'], { href: string; children: string }>> = {
  mail: { href: outboxPath, children: mailText.outbox.title },
  stripe: { href: stripePath, children: stripeText.title },
}

interface HelpProps {
  item: ToDo
  isRunning: boolean
  onTask(task: NonNullable<ToDo['task']>): void
}

function Help({ item: { is, task, page }, isRunning, onTask }: HelpProps) {
  if (task)
    return (
      <Button kind="primary" busy={isRunning} onClick={() => onTask(task)}>
        {task.task === 'start' ? text.startAgain(task.node) : maintenanceText.tasks[task.task].begin}
      </Button>
    )
  const link = page ? { href: `/cluster/${page}`, children: clusterText.pages[page] } : elsewhere[is]
  return link && <Link {...link} className="text-accent text-label underline" />
}
