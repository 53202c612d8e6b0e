import { type FormEvent, useState } from 'react'
import type { ClusterNode, ClusterTask } from '#shared/cluster/contract'
import { beginClusterTask } from '../../../stores/cluster'
import { Callout } from '../../../ui/banner'
import { Button } from '../../../ui/button'
import { FailureCallout } from '../../../ui/failure-callout'
import { TextField } from '../../../ui/field'
import { Select } from '../../../ui/select'
import { maintenanceText as text } from '../../../ui/text/later'
import { useAction } from '../../../ui/use-action'
import { nodesFor, restsNodes, type TaskName } from './tasks'

export interface TaskRowProps {
  name: TaskName
  nodes: readonly ClusterNode[]
  /** The number of sales in progress. */
  openBaskets: number
  /** No other task is running. */
  isFree: boolean
  isOpen: boolean
  onOpen(isOpen: boolean): void
}

/** One task. The first press shows its effect on selling, and the second starts it. */
export function TaskRow({ name, nodes, openBaskets, isFree, isOpen, onOpen }: TaskRowProps) {
  const words = text.tasks[name]
  return (
    <li className="border-line border-b px-4 py-2.5 last:border-b-0">
      <div className="flex items-start gap-4">
        <div className="min-w-0 grow">
          <h3 className="text-label">{words.name}</h3>
          <p className="text-ink-soft">
            {nodes.length === 1 && 'saysAlone' in words ? words.saysAlone : words.says}
          </p>
        </div>
        {!isOpen && (
          <Button disabled={!isFree} aria-description={words.name} onClick={() => onOpen(true)}>
            {words.begin}…
          </Button>
        )}
      </div>
      {isOpen && restsNodes.includes(name) && openBaskets > 0 && (
        <Callout tone="warn" title={text.selling(openBaskets)}>
          {text.sellingWaits}
        </Callout>
      )}
      {isOpen && <TaskForm name={name} nodes={nodes} onEnd={() => onOpen(false)} />}
    </li>
  )
}

type TaskSize = keyof typeof text.sizes

const sizes: readonly TaskSize[] = ['1', '3', '5']

function TaskForm({ name, nodes, onEnd }: Pick<TaskRowProps, 'name' | 'nodes'> & { onEnd(): void }) {
  const fit = nodesFor(name, nodes)
  const [chosen, setChosen] = useState(fit?.[0]?.name)
  const [size, setSize] = useState<TaskSize>(nodes.length === 3 ? '5' : '3')
  const [peerUrl, setPeerUrl] = useState('')
  const { state, busy, run } = useAction(beginClusterTask)
  // The chosen node may have stopped or come back while the form was open.
  const node = fit?.find(each => each.name === chosen) ?? fit?.[0]
  const begin = async (event: FormEvent) => {
    event.preventDefault()
    // The terminal validates the task against the contract.
    const task = {
      task: name,
      ...(node && { node: node.name }),
      ...(name === 'resize' && { nodes: Number(size) }),
      ...(name === 'add-member' && { peerUrl }),
    }
    if (await run(task as ClusterTask)) onEnd()
  }
  if (fit && !node)
    return (
      <p className="mt-2 flex items-center gap-2">
        {text.noneFits}
        <Button kind="quiet" onClick={onEnd}>
          {text.cancel}
        </Button>
      </p>
    )
  return (
    <form className="mt-2.5 grid gap-2.5" onSubmit={begin}>
      <FailureCallout state={state} />
      <div className="flex items-end gap-2">
        {fit && node && (
          <Select
            label={text.node}
            value={node.name}
            options={fit.map(each => ({ value: each.name, label: each.name }))}
            onValue={setChosen}
          />
        )}
        {name === 'resize' && (
          <Select<TaskSize>
            label={text.size}
            value={size}
            options={sizes.map(value => ({ value, label: text.sizes[value] }))}
            onValue={setSize}
          />
        )}
        {name === 'add-member' && (
          <TextField
            label={text.peerUrl}
            placeholder={text.peerUrlHint}
            value={peerUrl}
            onValue={setPeerUrl}
            className="w-72"
          />
        )}
        <Button type="submit" kind="primary" busy={busy} autoFocus>
          {text.tasks[name].begin}
        </Button>
        <Button kind="quiet" onClick={onEnd}>
          {text.cancel}
        </Button>
      </div>
    </form>
  )
}
