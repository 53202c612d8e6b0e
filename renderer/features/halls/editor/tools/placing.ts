import {
  boxAround,
  middleOf,
  middleOfShape,
  origin,
  type Point,
  plus,
  usualStep,
} from '#shared/halls/edits/geometry'
import { emptyPlan } from '#shared/halls/plan'
import type { Editor } from '../use-editor'
import { type EditorTool, type Placing, sketchOf } from './tools'

/** The gap between the plan and a new object placed beside it, in seat widths. */
const gap = 3 * usualStep.row

/** Selects a tool and positions it on an empty spot, so that just pressing Enter gives a sensible result. */
export function takeTool(editor: Editor, tool: EditorTool): void {
  editor.setPlacing({ tool, at: freeSpot(editor, tool), isByKey: true })
  editor.say(undefined)
}

function freeSpot({ drawn, seats, options }: Editor, tool: EditorTool): Point {
  const { bounds } = drawn.plan
  const [stage] = drawn.plan.stages
  const middle = { ...middleOf(bounds), ...(stage && { x: middleOfShape(stage).x }) }
  const selected = seats.at(-1)?.seat
  const own = sketchOf(emptyPlan, { tool, at: origin }, options)
  const box = boxAround([...own.outline, ...own.rows.flat()])
  const amid = selected ? middleOf(boxAround(seats.map(({ seat }) => seat))) : middle
  if (tool === 'aisle') return plus(amid, { x: 0.1, y: 0 })
  if ((tool === 'pillar' || tool === 'desk') && selected) return amid
  if (tool === 'seat' && selected) return plus(selected, { x: usualStep.seat, y: 0 })
  if (tool === 'door') return { x: bounds.left - gap, y: selected?.y ?? middle.y }
  if (tool === 'stage') return { x: middle.x, y: bounds.top - gap / 2 - box.bottom }
  return { x: middle.x, y: bounds.bottom + gap - box.top }
}

/** Changes the tool's options. If the tool was positioned by keyboard, moves it to an empty spot that fits the new options. */
export function setToolOptions(editor: Editor, changed: Partial<Editor['options']>): void {
  const { placing } = editor
  editor.setOptions(changed)
  if (!placing?.isByKey) return
  const before = freeSpot(editor, placing.tool)
  const now = freeSpot({ ...editor, options: { ...editor.options, ...changed } }, placing.tool)
  editor.setPlacing({ ...placing, at: plus(placing.at, plus(now, before, -1)) })
}

/** These tools stay selected after a click, because they are often used repeatedly. */
const repeated: readonly EditorTool[] = ['seat', 'table', 'pillar']

/** Adds the tool's preview to the plan and selects it. */
export function place(editor: Editor, placing: Placing): void {
  const { plan, selection } = sketchOf(editor.plan, placing, editor.options).draw()
  if (placing.tool === 'caption') editor.ask('name', () => editor.edit(plan, selection))
  else editor.edit(plan, selection)
  if (repeated.includes(placing.tool) && !placing.isByKey)
    editor.setPlacing({ tool: placing.tool, at: placing.at })
}
