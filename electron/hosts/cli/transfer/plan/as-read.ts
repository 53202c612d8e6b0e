import { groupsOf } from '#shared/halls/files/draft'
import type { HallPlan, PlanSeat } from '#shared/halls/plan'
import { planFilesText as text } from '#shared/languages/en/halls/files'
import { planText } from '#shared/languages/en/halls/plan'

const linesShown = 200

/** Describes a plan as text: its rows in order, with their seats, zones and marks. Identical rows share a line. */
export function seatsAsRead({ sections, standing, zones }: HallPlan): string[] {
  const zoneNames = new Map(zones.map(({ zoneId, name }) => [zoneId, name]))
  const marksOf = ({ zone = '', kind, heldFor }: PlanSeat) =>
    [
      zoneNames.get(zone) ?? 'no zone',
      kind !== 'seat' && planText.kinds[kind],
      heldFor && `held: ${planText.holds[heldFor]}`,
    ]
      .filter(Boolean)
      .join(', ')
  const inWords = (seats: readonly PlanSeat[]) =>
    groupsOf(seats, marksOf)
      .map(same => `${numbersOf(same)} (${marksOf(same[0])})`)
      .join('; ')
  const lines = sections.flatMap(({ name, rows }) => {
    const described = rows.map(({ label, seats }) => ({ label, seats: inWords(seats) }))
    return runsOf(described, (a, b) => a.seats === b.seats).map(
      run =>
        `${name}, ${run.length > 1 ? 'rows' : 'row'} ${run.map(({ label }) => label).join(', ')}: ${run[0].seats}`,
    )
  })
  return [
    ...lines.slice(0, linesShown),
    ...(lines.length > linesShown ? [text.more(lines.length - linesShown)] : []),
    ...standing.map(({ name, capacity }) => `${name}: ${text.standing(capacity)}`),
  ].map(line => `  ${line}`)
}

const numbersOf = (seats: readonly PlanSeat[]) =>
  runsOf(seats, (a, b) => Math.abs(Number(a.label) - Number(b.label)) === 1)
    .map(run => (run.length > 1 ? `${run[0].label}–${run.at(-1)?.label}` : run[0].label))
    .join(', ')

function runsOf<T>(things: readonly T[], goesOn: (before: T, next: T) => boolean) {
  let before: T | undefined
  let run = 0
  return groupsOf(things, thing => {
    if (before && !goesOn(before, thing)) run++
    before = thing
    return run
  })
}
