import type { TaskState } from '#shared/cluster/contract'
import { callOffClusterTask } from '../../../stores/cluster'
import { Callout } from '../../../ui/banner'
import { Button } from '../../../ui/button'
import { Spinner } from '../../../ui/spinner'
import { maintenanceText as text } from '../../../ui/text/later'
import { useAction } from '../../../ui/use-action'
import { taskSentence } from './task-sentence'

/** The running task, or the outcome of the last one. */
export function TaskCallout({ task }: { task: TaskState }) {
  const { name, done } = text.tasks[task.task.task]
  const sentence = taskSentence(task)
  const { busy, run } = useAction(callOffClusterTask)
  if (task.phase === 'running')
    return (
      <p
        role="status"
        className="flex items-center gap-2.5 rounded-control border border-accent-line bg-accent-soft px-3 py-2.5"
      >
        <Spinner />
        <span className="min-w-0 grow">
          <span className="block text-accent text-label">{name}</span>
          <span className="text-ink-soft">{sentence}</span>
          {task.step?.command && (
            <code className="mt-1.5 block whitespace-pre-wrap break-all rounded-control bg-surface p-2 text-meta">
              {task.step.command}
            </code>
          )}
        </span>
        {task.step?.is === 'awaited' && (
          <Button busy={busy} onClick={() => void run()}>
            {text.callOff}
          </Button>
        )}
      </p>
    )
  const isDone = task.phase === 'done'
  const outcome = isDone ? done : text.failed(name)
  const node = 'node' in task.task && task.task.node
  return (
    <Callout tone={isDone ? 'ok' : 'danger'} title={node ? `${outcome} (${node})` : outcome}>
      {sentence}
    </Callout>
  )
}
