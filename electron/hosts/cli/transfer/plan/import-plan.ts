import { createReadStream } from 'node:fs'
import { stat } from 'node:fs/promises'
import { parse } from 'node:path'
import { buffer } from 'node:stream/consumers'
import { bytesAtMost, UnreadableFile } from '#shared/files/unreadable'
import { beginningBytes, checkBeginning, openPlanFile, type PlanFile } from '#shared/halls/files/open'
import { trialOf } from '#shared/halls/files/trial'
import { placesOf } from '#shared/halls/plan'
import { planFilesText as text } from '#shared/languages/en/halls/files'
import { CommandFailure } from '../../command'
import { whyNot } from '../../file-argument'
import type { Imported, TransferKind } from '../kind'
import { notSetUp } from '../with-replica'
import { type PlanFlags, planFlags, planOptions } from './flags'
import { obstaclesOf, refusedReport, reportOf } from './report'
import { store, targetOf } from './store'
import { type PlanTarget, withVenue } from './venue'

export const importPlan: TransferKind['import'] = {
  help: `--as plan imports a seating plan from pretix JSON, from a list or drawing in CSV, .xlsx or .ods, from SVG, or from this
application's CSV format. The plan becomes a new hall or the next version of a layout, and is published if it has no
problems. Otherwise it is saved as a draft and the exit status is 1. Existing performances are not affected.

  --hall NAME        the hall, by name or id (default: the name in the file, or the file's name)
  --layout NAME      its layout, which is added if it is new (default: the hall's only layout)
  --capacity N       how many people the hall is licensed for
  --answers Q=A,Q=A  answers the questions listed by --trial; any others get the answer marked with *
  --draft            saves the plan without publishing it
  --allow-rejected   publishes even if some lines could not be read
  --take-over        continues even if someone is editing the hall or has saved a draft; the draft is lost

With --json the last line is {"kind":"plan","read","written","rejected","seats","sections","questions":[…],"ok"}.`,
  options: planOptions,

  async run(path, invocation) {
    const flags = planFlags(invocation)
    try {
      const file = openPlanFile(await contentOf(path))
      // Reject a file that contains no plan, before a cluster is started.
      const trial = trialOf(file, { names: text.names, answers: flags.answers })
      if (flags.isTrial || placesOf(trial.plan) === 0) {
        const obstacles = obstaclesOf(trial, flags.capacity, flags.allowsRejected)
        return reportOf(trial, obstacles, { sentence: 'Nothing was written.', written: 0 })
      }
      const hall = flags.hall ?? (file.name?.trim() || parse(path).name).slice(0, 80)
      return await withVenue({ ...invocation, makesFolder: true }, venue =>
        importInto(venue, file, { ...flags, hall }),
      )
    } catch (error) {
      if (error instanceof CommandFailure && error.exitStatus === 1) return refusedReport(error.message)
      if (!(error instanceof UnreadableFile)) throw error
      const { what, next } = text.unreadable[error.reason](error.figure)
      return refusedReport(`${what} ${next}`)
    }
  },
}

/** Stops reading just past the maximum size of a plan, even from a pipe. */
async function contentOf(path: string): Promise<Uint8Array> {
  const upTo = (bytes: number) => buffer(createReadStream(path, { end: bytes }))
  try {
    const { size } = await stat(path)
    if (size > bytesAtMost) checkBeginning(size, await upTo(beginningBytes))
    return await upTo(bytesAtMost)
  } catch (cause) {
    if (cause instanceof UnreadableFile) throw cause
    throw new CommandFailure(`${path} cannot be read: ${whyNot(cause)}.`, 1, { cause })
  }
}

async function importInto(
  venue: PlanTarget,
  file: PlanFile,
  flags: PlanFlags & { hall: string },
): Promise<Imported> {
  const target = await targetOf(venue, flags)
  const { names } = venue.words.planFilesText
  const trial = trialOf(file, { names, answers: flags.answers, before: target.before })
  const obstacles = obstaclesOf(trial, target.licensedCapacity ?? undefined, flags.allowsRejected)
  if (!venue.isSetUp) obstacles.push(notSetUp)
  const publishes = obstacles.length === 0 && !flags.isDraft
  const { version, needsNewerFormat } = await store(venue, target, trial.plan, {
    publishes,
    takeOver: flags.takeOver,
  })
  if (needsNewerFormat)
    obstacles.push(
      'Older tills would sell this plan incorrectly. Update all tills, then enable new features under Cluster → Tills and updates.',
    )
  const state = publishes && !needsNewerFormat ? 'published' : 'draft'
  const { hallId, layoutId, name, layoutName } = target
  const sentence = `Version ${version} of ${name}, ${layoutName} is ${state === 'draft' ? 'a draft. Open it under Manage → Halls' : state}.`
  return reportOf(trial, obstacles, {
    sentence,
    written: trial.seats,
    more: { hallId, layoutId, version, state },
  })
}
