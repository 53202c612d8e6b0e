import { useEffect, useMemo, useRef, useState } from 'react'
import { UnreadableFile } from '#shared/files/unreadable'
import type { PlanFile } from '#shared/halls/files/open'
import { beginningBytes, checkBeginning, openPlanFile } from '#shared/halls/files/open'
import type { PlanAnswers } from '#shared/halls/files/reading'
import { openQuestionsOf, type PlanImportPreview, trialOf, unreadIn } from '#shared/halls/files/trial'
import { type HallPlan, placesOf } from '#shared/halls/plan'
import { Button } from '../../../ui/button'
import type { Sentence } from '../../../ui/text'
import { planFilesText as text } from '../../../ui/text/later'
import { bytesOf, useBroughtFile } from '../../../ui/use-brought-file'
import { usePageKeys } from '../../../ui/use-page-keys'
import { PlanPreview } from '../editor/plan-preview'
import { Invitation } from './invitation'
import { TrialReport } from './trial-report'
import { takeWaitingPlan } from './waiting-plan'

/** A file that the user has chosen, dropped or pasted. Neither `file` nor `refusal` is set while it is being read. */
interface UploadedPlan {
  name: string
  file?: PlanFile
  refusal?: Sentence
}

const refusalOf = (error: unknown): Sentence =>
  error instanceof UnreadableFile ? text.unreadable[error.reason](error.figure) : text.cannotOpen

async function opened(content: File): Promise<UploadedPlan> {
  const { name, size } = content
  try {
    checkBeginning(size, await bytesOf(content.slice(0, beginningBytes)))
    return { name, file: openPlanFile(await bytesOf(content)) }
  } catch (error) {
    return { name, refusal: refusalOf(error) }
  }
}

const useBrought = () => useBroughtFile(opened, text.pasted)

export interface ImportViewProps {
  /** The plan that the file will replace. */
  plan: HallPlan
  licensedCapacity: number | undefined
  onDone(plan: HallPlan): void
  onCancel(): void
}

/** The import preview. Shows a file's plan and any open questions before anything is saved. */
export function ImportView({ plan, licensedCapacity, onDone, onCancel }: ImportViewProps) {
  const { brought, bring, isOver } = useBrought()
  useEffect(() => void bring(takeWaitingPlan()), [bring])
  const { name = '', file } = brought ?? {}
  // Answers are keyed by file name, so they are kept when a file is corrected and imported again.
  const [given, setGiven] = useState<Record<string, PlanAnswers>>({})
  const answers = given[name]
  const { trial, refusal } = useMemo(() => tried(file, plan, answers), [file, plan, answers])
  const input = useRef<HTMLInputElement>(null)
  const choose = () => input.current?.click()
  const take =
    trial && placesOf(trial.plan) > 0 && openQuestionsOf(trial).length === 0
      ? () => onDone(trial.plan)
      : undefined
  usePageKeys({ 'Ctrl+Enter': take, 'Ctrl+O': choose, Escape: onCancel })

  return (
    <section aria-label={text.title} className="grid min-h-0 min-w-0 grid-rows-1">
      <input
        ref={input}
        type="file"
        hidden
        onChange={({ target }) => {
          void bring(target.files?.[0])
          // Clear the input, or the same file could not be chosen again.
          target.value = ''
        }}
      />
      {trial && file ? (
        <div className="grid min-h-0 grid-cols-[minmax(--spacing(95),1fr)_minmax(0,2fr)] grid-rows-1">
          <div className="flex min-h-0 min-w-0 flex-col border-line border-r bg-surface">
            <TrialReport
              {...{ name, trial }}
              form={file.form}
              before={plan}
              onAnswer={(key, answer) => setGiven({ ...given, [name]: { ...answers, [key]: answer } })}
              onChoose={choose}
            />
            <div className="flex shrink-0 justify-end gap-2 border-line border-t p-3">
              <Button keys="Esc" onClick={onCancel}>
                {text.cancel}
              </Button>
              <Button kind="primary" keys="Ctrl+Enter" disabled={!take} onClick={take}>
                {text.take}
              </Button>
            </div>
          </div>
          <PlanPreview plan={trial.plan} licensedCapacity={licensedCapacity} unread={unreadOf(trial)} />
        </div>
      ) : (
        <Invitation
          {...{ name, isOver, onCancel }}
          refusal={brought?.refusal ?? refusal}
          isReading={brought !== undefined && !file && !brought.refusal}
          onChoose={choose}
        />
      )}
    </section>
  )
}

function unreadOf(trial: PlanImportPreview): string | undefined {
  const [open, unread] = [openQuestionsOf(trial).length, unreadIn(trial)]
  if (open > 0) return text.unanswered(open)
  return unread > 0 ? text.unread(unread) : undefined
}

function tried(file: PlanFile | undefined, before: HallPlan, answers: PlanAnswers = {}) {
  try {
    return { trial: file && trialOf(file, { names: text.names, answers, before }) }
  } catch (error) {
    return { refusal: refusalOf(error) }
  }
}
