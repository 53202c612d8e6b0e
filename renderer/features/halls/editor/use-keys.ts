import { useEffect, useEffectEvent } from 'react'
import { moved } from '#shared/halls/edits/arrange'
import { middleOf, origin, type Point, plus, usualStep } from '#shared/halls/edits/geometry'
import { between, selectionOf, toggled } from '#shared/halls/edits/selection'
import { walked } from '../../../seat-map/roving'
import { latinKey } from '../../../ui/latin-key'
import { carryOut, commands, type EditorCommand, painting } from './commands'
import { place, takeTool } from './tools/placing'
import { type EditorTool, toolKeys } from './tools/tools'
import type { Editor } from './use-editor'

export const taking = (tool: EditorTool): EditorCommand => ({
  key: toolKeys[tool],
  needs: 'editing',
  run: editor => takeTool(editor, tool),
})

/** The first nine zones have a shortcut. */
export const zonesWithKeys = 9

const allCommands: EditorCommand[] = [
  ...Object.values(commands),
  ...(Object.keys(toolKeys) as EditorTool[]).map(taking),
  ...Array.from({ length: zonesWithKeys }, (_, place) => painting(place)),
  { ...commands.remove, key: 'Backspace' },
]

/** A key's name as shown on a button. Shift is included only for letters, because some keyboards need it for digits and symbols. */
function nameOf(event: KeyboardEvent): string {
  const key = latinKey(event)
  const isLetter = /^\p{L}$/u.test(key)
  const held = [
    (event.ctrlKey || event.metaKey) && 'Ctrl',
    event.altKey && 'Alt',
    isLetter && event.shiftKey && 'Shift',
  ]
  return [...held, isLetter ? key.toUpperCase() : key].filter(Boolean).join('+')
}

/** Fields, menus and dialogs handle their own keys. */
const withOwnKeys = 'input:not([type=checkbox], [type=color]), textarea, select, [role=menu], [role$=dialog]'

/** Handles the editor's shortcuts wherever the focus is. `more` holds extra commands that depend on the plan. */
export function useKeys(editor: Editor, more: readonly EditorCommand[]): void {
  const onKey = useEffectEvent((event: KeyboardEvent) => {
    const { target, key } = event
    if (event.defaultPrevented || !(target instanceof Element)) return
    if (target.closest(withOwnKeys)) {
      if (key === 'Escape' && editor.rootRef.current?.contains(target)) editor.mapRef.current?.focus()
      return
    }
    const isPress = (key === 'Enter' || key === ' ') && target.matches('button, a, input')
    const command = [...allCommands, ...more].find(command => command.key === nameOf(event))
    if (command) carryOut(editor, command)
    else if (isPress || !onPlan(editor, event)) return
    event.preventDefault()
    // A command may have removed the button that had the focus.
    if (!document.activeElement?.closest(withOwnKeys)) editor.mapRef.current?.focus()
  })
  useEffect(() => {
    window.addEventListener('keydown', onKey)
    return () => window.removeEventListener('keydown', onKey)
  }, [])
}

const arrows: Record<string, Point | undefined> = {
  ArrowLeft: { x: -usualStep.seat, y: 0 },
  ArrowRight: { x: usualStep.seat, y: 0 },
  ArrowUp: { x: 0, y: -usualStep.row },
  ArrowDown: { x: 0, y: usualStep.row },
}

/** An arrow key moves the selection by one seat or row. With Shift, it moves by this fraction of that distance. */
const fineStep = 0.1

/** Handles the keys that position a tool, move the selection or navigate between seats. @returns whether the key was handled */
function onPlan(editor: Editor, event: KeyboardEvent): boolean {
  const { plan, placing, selection, seats } = editor
  const arrow = arrows[event.key]
  const step = arrow && plus(origin, arrow, event.shiftKey ? fineStep : 1)
  const isOnlyShapes = seats.length === 0 && selection.shapes.size > 0
  if (placing && step) editor.setPlacing({ tool: placing.tool, at: plus(placing.at, step), isByKey: true })
  else if (placing && nameOf(event) === 'Enter') place(editor, { ...placing, isByKey: true })
  else if (step && (event.altKey || isOnlyShapes))
    carryOut(editor, {
      key: event.key,
      needs: 'selection',
      run: () => editor.edit(moved(plan, selection, step)),
    })
  else return !placing && walk(editor, event)
  return true
}

/**
 * The arrow keys select the next seat. With Shift they extend the selection. With Ctrl they leave it unchanged, and Space
 * adds a seat.
 */
function walk({ drawn, cursor, selection, seats, select, mapRef }: Editor, event: KeyboardEvent): boolean {
  const { key, shiftKey } = event
  const keeps = event.ctrlKey || event.metaKey
  const middle = middleOf(drawn.plan.bounds)
  const from = (cursor && drawn.indexOf(cursor.seatId)) ?? drawn.grid.nearest(middle.x, middle.y, 30_000)
  if (from === undefined) return false
  const next = key === ' ' ? from : walked(drawn.plan, from, key)
  const to = next === undefined ? undefined : drawn.seatAt(seats.length === 0 && !keeps ? from : next)
  if (!to) return false
  const { seatId } = to.seat
  const one = selectionOf([to.seat])
  const anchor = shiftKey && cursor && seats.length > 0 ? drawn.seatWith(cursor.anchor) : undefined
  if (key === ' ') select(toggled(selection, one), { seatId, anchor: seatId })
  else if (anchor) select(between(anchor, to), { seatId, anchor: anchor.seat.seatId })
  else select(keeps ? selection : one, { seatId, anchor: seatId })
  mapRef.current?.reveal(one)
  return true
}
