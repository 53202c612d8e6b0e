import { Check } from 'lucide-react'
import { type MouseEvent, useEffect } from 'react'
import { create } from 'zustand'
import { practicePin } from '#shared/training/trainee'
import { followStates } from '../../stores/follow-states'
import { terminal } from '../../transport'
import { Button } from '../../ui/button'
import { classes } from '../../ui/classes'
import { Kbd } from '../../ui/kbd'
import { trainingText as text } from '../../ui/text/later'
import { usePageKeys } from '../../ui/use-page-keys'
import { type Lesson, missOf, turnedTo, withSheet } from './lesson'

/** Kept outside the component, because each screen renders its own panel. */
const useLesson = create<{ lesson?: Lesson }>(() => ({}))

const followSheet = () =>
  followStates(
    signal => terminal.training.sheet(undefined, { signal }),
    sheet => useLesson.setState(({ lesson }) => ({ lesson: withSheet(lesson, sheet) })),
  )

/** Stop clicks from moving the focus, so that the next key press still goes to the sale. */
const keepFocus = (event: MouseEvent) => event.preventDefault()

/** The current exercise: the customer's request, the keys to use and the result of the last attempt. */
export function ExercisePanel() {
  const lesson = useLesson(state => state.lesson)
  useEffect(followSheet, [])
  const show = (at: number) => lesson && useLesson.setState({ lesson: turnedTo(lesson, at) })
  const turn = (by: number) => () => show((lesson?.at ?? 0) + by)
  usePageKeys({ 'Alt+PageUp': turn(-1), 'Alt+PageDown': turn(1) })
  const row = lesson?.sheet.rows[lesson.at]
  if (!lesson || !row) return null
  const { title, says, hint } = text.exercises[row.exercise]
  return (
    <aside
      aria-label={text.panel}
      className="flex max-h-[55%] shrink-0 flex-col gap-2 low:gap-1 border-training border-t-2 bg-training/8 px-3 py-2 print:hidden"
    >
      <ol className="flex justify-between">
        {lesson.sheet.rows.map(({ exercise, isDone }, n) => (
          <li key={exercise}>
            <button
              type="button"
              tabIndex={-1}
              title={text.exercises[exercise].title}
              aria-label={text.row(text.exercises[exercise].title, isDone)}
              aria-current={n === lesson.at ? 'step' : undefined}
              onMouseDown={keepFocus}
              onClick={() => show(n)}
              className={classes(
                'grid size-4.5 place-items-center rounded-full text-key',
                isDone ? 'bg-training text-on-training' : 'bg-surface text-ink-soft',
                n === lesson.at && 'ring-2 ring-ink',
              )}
            >
              {isDone ? <Check size={12} aria-hidden /> : n + 1}
            </button>
          </li>
        ))}
      </ol>
      <div aria-live="polite" className="grid min-h-0 gap-1 overflow-y-auto low:text-meta">
        <Verdict lesson={lesson} />
        <h2 className="text-panel">{title}</h2>
        <p>{says}</p>
        <p className="text-ink-soft text-meta leading-5">
          {/* biome-ignore lint/suspicious/noArrayIndexKey: the parts of a sentence never change places. */}
          {hint.split(/[[\]]/).map((part, n) => (n % 2 ? <Kbd key={n}>{part}</Kbd> : part))}
        </p>
      </div>
      <div className="flex items-center justify-between">
        <span title={text.pinHint} className="text-ink-soft text-meta">
          {text.pin(practicePin)}
        </span>
        <Button kind="quiet" size="tight" keys="Alt+PageDown" onMouseDown={keepFocus} onClick={turn(1)}>
          {text.next}
        </Button>
      </div>
    </aside>
  )
}

function Verdict({ lesson }: { lesson: Lesson }) {
  const miss = missOf(lesson)
  const { sheet, justDone } = lesson
  if (miss) return <p className="text-label text-warn">{text.misses[miss]}</p>
  if (sheet.rows.every(row => row.isDone)) return <p className="text-label text-ok">{text.allDone}</p>
  return justDone && <p className="text-label text-ok">{text.right(text.exercises[justDone].title)}</p>
}
