import { writeFile } from 'node:fs/promises'
import { extname } from 'node:path'
import type { HallRow } from '#shared/halls/contract'
import { csvOf } from '#shared/halls/files/own/write-csv'
import { pretixJsonOf } from '#shared/halls/files/pretix/write-pretix'
import { type HallPlan, seatsIn } from '#shared/halls/plan'
import { CommandFailure } from '../../command'
import { checkTarget, whyNot } from '../../file-argument'
import type { TransferKind } from '../kind'
import { named, namesOf, type PlanTarget, withVenue } from './venue'

const writers: Record<string, (plan: HallPlan, name: string, venue: PlanTarget) => string> = {
  '.csv': (plan, _, { words }) => csvOf(plan, words.format.decimalMark),
  '.json': pretixJsonOf,
}

export const exportPlan: TransferKind['export'] = {
  takesId: true,
  help: `export plan ID FILE exports a seating plan, in this application's CSV format if FILE ends in .csv, or for pretix if it
ends in .json. ID is HALL, HALL/LAYOUT or HALL/LAYOUT/VERSION, using names or ids. The default version is the published
one, or the latest if none is published.

With --json the last line is {"kind":"plan","hallId","layoutId","version","seats","sections","ok"}.`,

  async run({ id, path }, invocation) {
    const write = writers[extname(path).toLowerCase()]
    if (!write) throw new CommandFailure('FILE must end in .csv, or in .json for pretix.', 2)
    checkTarget(path)
    return withVenue(invocation, async venue => {
      const { hall, layout, version } = versionNamed(venue.halls.list.state().halls, id)
      const found = { hallId: hall.hallId, layoutId: layout.layoutId, version }
      const plan = await venue.planOf(found)
      await writeFile(path, write(plan, hall.name, venue)).catch(cause => {
        throw new CommandFailure(`${path} cannot be written: ${whyNot(cause)}.`, 1, { cause })
      })
      return {
        lines: [`Wrote version ${version} of ${hall.name}, ${layout.name} to ${path}.`],
        result: { ...found, seats: [...seatsIn(plan)].length, sections: plan.sections.length, ok: true },
      }
    })
  },
}

function versionNamed(halls: readonly HallRow[], id: string) {
  // A hall's name may contain a slash.
  const parts = id.split('/')
  const tries = parts.map((_, n) => ({
    hall: named(halls, one => one.hallId, parts.slice(0, n + 1).join('/')),
    rest: parts.slice(n + 1),
  }))
  const { hall, rest: [layoutName, number] = [] } = tries.findLast(one => one.hall) ?? {}
  if (!hall)
    throw new CommandFailure(
      `There is no hall "${id}". ${halls[0] ? `The halls are ${namesOf(halls)}.` : 'The venue has no halls yet.'}`,
    )
  if (layoutName === undefined && hall.layouts.length > 1)
    throw new CommandFailure(
      `${hall.name} has the layouts ${namesOf(hall.layouts)}. Specify one as HALL/LAYOUT.`,
      2,
    )
  const layout =
    layoutName === undefined ? hall.layouts[0] : named(hall.layouts, one => one.layoutId, layoutName)
  if (!layout)
    throw new CommandFailure(
      `${hall.name} has no layout "${layoutName}". Its layouts are ${namesOf(hall.layouts)}.`,
    )
  const { versions } = layout
  const usual = versions.find(({ state }) => state === 'published') ?? versions[0]
  const chosen = number === undefined ? usual : versions.find(({ version }) => String(version) === number)
  if (!chosen)
    throw new CommandFailure(
      `${hall.name}, ${layout.name} has no ${number ? `version ${number}` : 'plan yet'}.`,
    )
  return { hall, layout, version: chosen.version }
}
