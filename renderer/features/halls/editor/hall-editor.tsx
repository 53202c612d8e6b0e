import { useCallback, useLayoutEffect, useRef } from 'react'
import { selectionOf } from '#shared/halls/edits/selection'
import type { HallPlan } from '#shared/halls/plan'
import { Button } from '../../../ui/button'
import { editorText } from '../../../ui/text/later'
import type { EditorCommand } from './commands'
import { EditorMap } from './map/editor-map'
import { Panel } from './panel/panel'
import { ProblemLine, usePlanCheck } from './problem-line'
import { Toolbar } from './tools/toolbar'
import { useEditor } from './use-editor'
import { useKeys } from './use-keys'

export interface HallEditorProps {
  plan: HallPlan
  licensedCapacity: number | undefined
  /** Called once per completed edit, which is one undo step. If omitted, the plan is read-only. */
  onPlan?: ((plan: HallPlan) => void) | undefined
}

/** The plan, its editing tools and the problem line. Fills its container. */
export function HallEditor({ plan, licensedCapacity, onPlan }: HallEditorProps) {
  const editor = useEditor(plan, onPlan)
  const check = usePlanCheck(plan, licensedCapacity)
  const rendered = useRef(editor)
  useLayoutEffect(() => {
    rendered.current = editor
  })
  const latest = useCallback(() => rendered.current, [])

  const concerned = check.problems[0]?.seats ?? []
  const showProblem: EditorCommand = {
    key: 'E',
    run() {
      if (concerned.length === 0) return
      const selection = selectionOf(concerned.map(({ seat }) => seat))
      editor.select(selection)
      editor.mapRef.current?.reveal(selection)
      editor.mapRef.current?.focus()
    },
  }
  useKeys(editor, [showProblem])

  return (
    <div ref={editor.rootRef} data-takes-letters className="flex size-full min-h-0 min-w-0 flex-col">
      <Toolbar {...{ editor, latest }} />
      <div className="grid min-h-0 grow grid-cols-[1fr_auto] grid-rows-1">
        <div className="relative grid min-w-0">
          <EditorMap {...{ editor, latest }} />
          <p
            role="alert"
            className="pointer-events-none absolute inset-x-4 top-3 mx-auto w-fit rounded-control bg-ink px-3 py-1.5 text-surface shadow-floating empty:hidden"
          >
            {editor.notice}
          </p>
        </div>
        <Panel editor={editor} />
      </div>
      <ProblemLine {...check}>
        {concerned.length > 0 && (
          <Button size="small" keys={showProblem.key} onClick={() => showProblem.run(editor)}>
            {editorText.showProblem}
          </Button>
        )}
      </ProblemLine>
    </div>
  )
}
