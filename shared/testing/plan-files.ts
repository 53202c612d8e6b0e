import { strToU8 } from 'fflate'
import { openPlanFile } from '../halls/files/open'
import type { PlanAnswers, PlanQuestionId } from '../halls/files/reading'
import { type PlanImportPreview, trialOf } from '../halls/files/trial'
import { type HallPlan, hallPlan, seatsIn } from '../halls/plan'
import { problemsOf } from '../halls/problems'
import { planFilesText } from '../languages/en/halls/files'

/** Reads a file, and checks that its plan could be stored. */
export function tried(
  file: string | Uint8Array,
  answers: PlanAnswers = {},
  before?: HallPlan,
): PlanImportPreview {
  const bytes = typeof file === 'string' ? strToU8(file) : file
  const trial = trialOf(openPlanFile(bytes), {
    names: planFilesText.names,
    answers,
    ...(before && { before }),
  })
  hallPlan.parse(trial.plan)
  return trial
}

/** Each row as `Stalls A: 1 2 | 3`, where `|` separates seats that are not adjacent. */
export const rowsIn = ({ plan }: PlanImportPreview): string[] =>
  plan.sections.flatMap(({ name, rows }) =>
    rows.map(({ label, seats }) => {
      const labels = seats.map((seat, n) => {
        const { x, y } = seats[n - 1] ?? seat
        return Math.hypot(seat.x - x, seat.y - y) > 1.5 ? `| ${seat.label}` : seat.label
      })
      return `${name} ${label}: ${labels.join(' ')}`
    }),
  )

/** Each question as `id=answer×count`. */
export const askedIn = ({ questions }: PlanImportPreview): string[] =>
  questions.map(({ id, answer, count }) => `${id}=${answer}×${count}`)

export const problemsIn = ({ plan }: PlanImportPreview): string[] => problemsOf(plan).map(({ kind }) => kind)

/** The name of each seat's zone. */
export const zonesIn = ({ plan }: PlanImportPreview) =>
  [...seatsIn(plan)].map(({ seat }) => plan.zones.find(({ zoneId }) => zoneId === seat.zone)?.name)

export const kindsIn = ({ plan }: PlanImportPreview) => [...seatsIn(plan)].map(({ seat }) => seat.kind)

/** The examples listed for a question. */
export const examplesIn = ({ questions }: PlanImportPreview, id: PlanQuestionId) =>
  questions.find(one => one.id === id)?.examples
