import { type ReactNode, useLayoutEffect, useState } from 'react'
import {
  type DocumentNumbers,
  type DocumentSeries,
  paperSeries,
  tillSeries,
  typedNumber,
  venueSeries,
  wrongNumbers,
} from '#shared/drawers/paper-numbers'
import { useDrawers } from '../../stores/drawers'
import { useMissing } from '../../stores/missing'
import { useTerminal } from '../../stores/terminal'
import { createTryIds } from '../../stores/try-ids'
import { useSelling } from '../../stores/use-selling'
import { terminal } from '../../transport'
import { Button } from '../../ui/button'
import { ConfirmPrompt, confirmIfNeeded } from '../../ui/confirm-prompt'
import { FailureCallout } from '../../ui/failure-callout'
import { TextField } from '../../ui/field'
import { useHelpTopic } from '../../ui/help-topic'
import { basketText, counterText, refusalText } from '../../ui/text'
import { paperNumbersText as text } from '../../ui/text/later'
import { type FormProblems, useChecked } from '../../ui/use-form'
import { useFormAction } from '../../ui/use-form-action'
import { useOwnKeys } from '../../ui/use-own-keys'
import { useAnswer } from './use-answer'

interface DocumentNumbersProps {
  takesFocus?: boolean
  onLeave?(): void
}

/** If a restore missed a till's data, asks for the last printed numbers before any form can allocate a new number. */
export function PaperNumbersFirst({ children, ...props }: DocumentNumbersProps & { children?: ReactNode }) {
  const tills = useDrawers(venue => venue?.asksPaperOf)
  return tills ? <PaperNumbersForm tills={tills} {...props} /> : children
}

type DocumentNumberInputs = Partial<Record<DocumentSeries, string>>

export function PaperNumbersForm({
  tills,
  takesFocus,
  onLeave,
}: DocumentNumbersProps & { tills: readonly string[] }) {
  useHelpTopic('counter/cash-drawer#enter-the-last-printed-numbers')
  const terminalId = useTerminal(state => state.welcome?.terminalId ?? '')
  const { answer: known, state: reading } = useAnswer(() => terminal.drawers.lastNumbers({}), useSelling().is)
  const isAwaiting = useMissing(missing => missing.tills.length > 0)
  const [typed, setTyped] = useState<DocumentNumberInputs>({})
  const read = (name: DocumentSeries) => typedNumber(terminalId, name, typed[name] ?? '')
  // Send only the changed numbers, because another window of this till may be selling concurrently.
  const changed = paperSeries.options.filter(name => name in typed && read(name) !== known?.[name])
  const numbers = Object.fromEntries(changed.map(name => [name, read(name)]))
  const named = changed.map(name => `${text.series[name]} ${numbers[name]}`)

  const [tries] = useState(createTryIds)
  const { state, busy, run } = useFormAction(async () => {
    await tries.send(terminal.drawers.goOnAfter, { numbers })
  })
  const { problems, submit } = useChecked(
    (): FormProblems => (known ? problemsOf(known, { ...known, ...numbers }) : {}),
    () => known && confirmIfNeeded(named.length > 0 ? text.higher(named) : text.noneHigher, run),
  )
  const root = useOwnKeys<HTMLFormElement>(
    { Escape: onLeave, Enter: () => root.current?.requestSubmit() },
    true,
  )
  const isRead = known !== undefined
  useLayoutEffect(() => {
    if (takesFocus && isRead) root.current?.querySelector('input')?.focus()
  }, [takesFocus, isRead, root])

  const wrong = paperSeries.options.find(name => problems[name])
  const fields = (legend: string, names: readonly DocumentSeries[]) => (
    <fieldset className="grid min-w-0 auto-cols-fr grid-flow-col gap-x-1.5 [&_label]:text-meta">
      <legend className="text-ink-soft text-meta">{legend}</legend>
      {names.map(name => (
        <TextField
          key={name}
          name={name}
          label={text.series[name]}
          inputMode="numeric"
          autoComplete="off"
          className="figures text-right"
          maxLength={15}
          disabled={!known}
          aria-invalid={name in problems}
          value={typed[name] ?? String(known?.[name] ?? '')}
          onFocus={({ target }) => target.select()}
          onValue={value => setTyped(before => ({ ...before, [name]: value }))}
        />
      ))}
    </fieldset>
  )
  return (
    <form
      ref={root}
      onSubmit={submit}
      noValidate
      aria-label={text.title}
      className="group grid max-w-120 gap-1.5 print:hidden"
    >
      <h2 className="text-panel">{text.title}</h2>
      <p className="text-meta text-warn group-has-[[data-doubt]>*]:hidden">
        {text.why(tills)} {isAwaiting ? text.startOrCorrect : text.correct} {text.where}
      </p>
      {fields(text.ofVenue, venueSeries)}
      {fields(text.ofTill(terminalId), tillSeries)}
      {wrong && (
        <p role="alert" className="text-danger text-meta">
          {text.series[wrong]}: {problems[wrong]}
        </p>
      )}
      <FailureCallout state={known ? state : reading} />
      <div data-doubt className="contents">
        <ConfirmPrompt answers={text.answers} />
      </div>
      {/* Hide these buttons during the final confirmation, since the basket has no room for both. */}
      <div className="flex justify-end gap-1.5 group-has-[[data-doubt]>*]:hidden">
        {onLeave && (
          <Button kind="quiet" size="touch" keys={counterText.keys.escape} onClick={onLeave}>
            {basketText.cancel}
          </Button>
        )}
        <Button type="submit" kind="primary" size="touch" keys={counterText.keys.enter} busy={busy}>
          {text.confirm}
        </Button>
      </div>
    </form>
  )
}

function problemsOf(known: DocumentNumbers, paper: DocumentNumbers): FormProblems {
  const problems: FormProblems = {}
  for (const wrong of wrongNumbers(known, paper)) {
    const { what, next } = refusalText.PAPER_NUMBER_WRONG(wrong)
    problems[wrong.series] = `${what} ${next}`
  }
  for (const name of paperSeries.options) if (Number.isNaN(paper[name])) problems[name] = text.noNumber
  return problems
}
