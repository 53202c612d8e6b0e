import { useMemo } from 'react'
import type { PlanFile } from '#shared/halls/files/open'
import { answersTo, keyOf, type PlanQuestion } from '#shared/halls/files/reading'
import { faultsOf, type PlanImportPreview } from '#shared/halls/files/trial'
import { type HallPlan, seatsIn } from '#shared/halls/plan'
import { Callout } from '../../../ui/banner'
import { Button } from '../../../ui/button'
import { classes } from '../../../ui/classes'
import { Select } from '../../../ui/select'
import { planFilesText as text } from '../../../ui/text/later'

const rejectionsShown = 50

interface PreviewReportProps {
  name: string
  form: PlanFile['form']
  trial: PlanImportPreview
  before: HallPlan
  onAnswer(key: string, answer: string): void
  onChoose(): void
}

/** What was read from a file, what was rejected, and the questions with their answers. */
export function TrialReport({ name, form, trial, before, onAnswer, onChoose }: PreviewReportProps) {
  const { plan, seats, questions } = trial
  const standing = plan.standing.reduce((sum, { capacity }) => sum + capacity, 0)
  const compared = useMemo(() => comparison(before, trial), [before, trial])
  const hasFaults = faultsOf(trial).length > 0
  return (
    <>
      <header className="grid shrink-0 grid-cols-1 gap-1 border-line border-b p-3">
        <div className="flex items-center justify-between gap-2">
          <div className="min-w-0">
            <h2 className="truncate text-label">{name}</h2>
            <p className="text-ink-faint text-meta">{text.forms[form]}</p>
          </div>
          <Button size="small" keys="Ctrl+O" autoFocus onClick={onChoose}>
            {text.chooseAnother}
          </Button>
        </div>
        <p role="status" className="text-panel">
          {[text.found(seats, plan.sections.length), standing > 0 && text.standing(standing)]
            .filter(Boolean)
            .join(' · ')}
        </p>
        {compared && <p className="text-ink-soft text-meta">{compared}</p>}
      </header>
      <div
        // biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll a long list
        tabIndex={0}
        className="grid min-h-0 grow grid-cols-1 content-start gap-4 overflow-y-auto p-3 -outline-offset-2"
      >
        {hasFaults && <Rejections trial={trial} />}
        {questions.length === 0 && <p className="text-ink-soft">{text.noQuestions}</p>}
        {questions.map(question => (
          <Asked
            key={keyOf(question)}
            question={question}
            onAnswer={answer => onAnswer(keyOf(question), answer)}
          />
        ))}
        {!hasFaults && trial.rejected.length > 0 && <Rejections trial={trial} />}
      </div>
    </>
  )
}

/** Tickets stay attached to the seats that are kept, so show the manager how many seats are kept. */
function comparison(before: HallPlan, { plan, seats }: PlanImportPreview): string | undefined {
  const old = new Set([...seatsIn(before)].map(({ seat }) => seat.seatId))
  const kept = [...seatsIn(plan)].filter(({ seat }) => old.has(seat.seatId)).length
  return old.size > 0 ? text.compared(kept, seats - kept, old.size - kept) : undefined
}

function Asked({ question, onAnswer }: { question: PlanQuestion; onAnswer(answer: string): void }) {
  const { id, about, answer, count, examples } = question
  const words: Record<string, string> = text.questions[id].answers
  const label = text.questions[id].ask(count, about)
  const options = answersTo[id].map(value => ({ value, label: words[value] ?? value }))
  return (
    <div className={classes('grid grid-cols-1 gap-1', answer === 'open' && 'border-warn border-l-2 pl-2')}>
      {options.length > 1 ? (
        <Select<string> label={label} value={answer} options={options} onValue={onAnswer} />
      ) : (
        <p>
          <span className="block text-label">{label}</span>
          {words[answer]}
        </p>
      )}
      <p className="text-ink-faint text-meta wrap-anywhere">
        {text.examples(examples, examples.length === count)}
      </p>
    </div>
  )
}

function Rejections({ trial: { rejected } }: { trial: PlanImportPreview }) {
  const lines = rejected
    .slice(0, rejectionsShown)
    .map(({ line, reason, value }) => text.inLine(line, text.rejections[reason](value)))
  return (
    <Callout tone="warn" title={text.rejected(rejected.length)}>
      <ul className="text-meta wrap-anywhere">
        {[...new Set(lines)].map(line => (
          <li key={line}>{line}</li>
        ))}
        {rejected.length > rejectionsShown && <li>{text.more(rejected.length - rejectionsShown)}</li>}
      </ul>
    </Callout>
  )
}
