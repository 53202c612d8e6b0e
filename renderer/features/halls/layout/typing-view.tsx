import { useDeferredValue, useId, useMemo, useRef, useState } from 'react'
import type { HallPlan } from '#shared/halls/plan'
import { hallTyper } from '#shared/halls/typing/index'
import { lineKeeper, marksLost, seatsLost } from '#shared/halls/typing/retyping'
import { typingText as english } from '#shared/languages/en/halls/typing'
import { Button } from '../../../ui/button'
import { classes } from '../../../ui/classes'
import { controlLook } from '../../../ui/field'
import { planText } from '../../../ui/text'
import { typingText as text } from '../../../ui/text/later'
import { usePageKeys } from '../../../ui/use-page-keys'
import { PlanPreview } from '../editor/plan-preview'
import type { KeptLines } from './kept-lines'

const typeHall = hallTyper([text.word, english.word], { ...text.usual, stage: planText.stage })
const { completed, unchanged } = lineKeeper([text.word, english.word], text.usual)
const retyped = (used: string, lines: string, plan: HallPlan) =>
  typeHall(lines, plan, unchanged(used, lines, plan))
const problemsShown = 50

interface TypingViewProps {
  /** The plan that the typed lines are applied to. */
  plan: HallPlan
  licensedCapacity: number | undefined
  kept: KeptLines
  onDone(plan: HallPlan): void
  onCancel(): void
}

/** A text editor for the lines, beside a preview of the resulting plan. */
export function TypingView({ plan, licensedCapacity, kept, onDone, onCancel }: TypingViewProps) {
  const [used] = useState(kept.used)
  const [lines, showLines] = useState(() => completed(used, kept.draft(), plan))
  function setLines(now: string) {
    showLines(now)
    kept.setDraft(now)
  }
  const drawnLines = useDeferredValue(lines)
  const typed = useMemo(() => retyped(used, drawnLines, plan), [used, drawnLines, plan])
  const fieldId = useId()
  const field = useRef<HTMLTextAreaElement>(null)
  const isEmpty = lines.trim() === ''
  const unread = typed.problems.length
  const losses = useMemo(() => seatsLost(plan, typed.plan), [plan, typed])
  const unmarked = useMemo(() => marksLost(plan, typed.plan), [plan, typed])
  const warnings = [
    unread > 0 && text.unread(unread),
    ...losses.map(({ name, count }) => text.loses(name, count)),
    losses.length > 0 && text.typeAll,
    ...unmarked.map(({ name, count }) => text.losesMarks(name, count)),
  ]
  // Parses the lines again, because the preview may be stale. An invalid line is selected rather than dropped.
  function take() {
    const now = retyped(used, lines, plan)
    if (now.problems[0]) selectLine(now.problems[0].line)
    else if (isEmpty) onCancel()
    else {
      kept.take(completed(used, lines, plan), plan, now.plan)
      onDone(now.plan)
    }
  }
  function selectLine(line: number) {
    const end = lines.split('\n', line).join('\n').length
    field.current?.focus()
    field.current?.setSelectionRange(lines.lastIndexOf('\n', end - 1) + 1, end)
  }
  function add(line: string) {
    setLines(`${lines.trimEnd()}\n${line}\n`.trimStart())
    field.current?.focus()
  }
  usePageKeys({ 'Ctrl+Enter': take, Escape: onCancel })

  return (
    <div className="grid min-h-0 grid-cols-[minmax(--spacing(95),1fr)_2fr] grid-rows-1">
      <div className="flex min-h-0 flex-col gap-2 border-line border-r bg-surface p-3">
        <label htmlFor={fieldId} className="text-label">
          {text.lines}
        </label>
        <textarea
          id={fieldId}
          ref={field}
          // biome-ignore lint/a11y/noAutofocus: the manager came here to type
          autoFocus
          value={lines}
          onChange={event => setLines(event.target.value)}
          placeholder={text.placeholder}
          spellCheck={false}
          maxLength={100_000}
          className={classes(controlLook, 'min-h-24 flex-1 resize-none py-1.5 font-mono text-meta leading-5')}
        />
        <div role="status" className="max-h-24 shrink-0 overflow-y-auto text-danger text-meta">
          {typed.problems.slice(0, problemsShown).map(({ line, kind, what }) => (
            <button
              key={line}
              type="button"
              onClick={() => selectLine(line)}
              className="block min-h-6 text-left hover:underline"
            >
              {text.inLine(line, text.problems[kind](what))}
            </button>
          ))}
        </div>
        <section aria-label={text.help} className="min-h-0 flex-1 overflow-y-auto">
          <h2 className="pb-1 text-label">{text.help}</h2>
          {text.examples.map(([line = '', does]) => (
            <button
              key={line}
              type="button"
              onClick={() => add(line)}
              className="block w-full rounded-key px-1.5 py-0.5 text-left text-meta -outline-offset-2 hover:bg-hover"
            >
              <code className="font-mono">{line}</code> <span className="text-ink-faint">– {does}</span>
            </button>
          ))}
        </section>
        {plan.sections.length > 0 && <p className="text-ink-soft text-meta">{text.keeps}</p>}
        <div className="flex shrink-0 justify-end gap-2">
          <Button keys="Esc" onClick={onCancel}>
            {text.cancel}
          </Button>
          <Button kind="primary" keys="Ctrl+Enter" disabled={isEmpty || unread > 0} onClick={take}>
            {text.take}
          </Button>
        </div>
      </div>
      <PlanPreview
        plan={typed.plan}
        licensedCapacity={licensedCapacity}
        unread={warnings.filter(Boolean).join(' ')}
      />
    </div>
  )
}
