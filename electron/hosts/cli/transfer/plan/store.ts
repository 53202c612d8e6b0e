import { newId } from '#shared/base/ids'
import type { Input } from '#shared/contract/service'
import type { HallRow } from '#shared/halls/contract'
import { newIdFor } from '#shared/halls/ids'
import { emptyPlan, type HallPlan } from '#shared/halls/plan'
import { savePlan } from '#shared/halls/save-plan'
import { ClusterFailure } from '../../../../cluster/etcd/model'
import { CommandFailure } from '../../command'
import { commandActor } from '../../trail'
import type { PlanFlags } from './flags'
import { type HallLayoutRow, named, namesOf, type PlanTarget } from './venue'

/** The layout that a file is imported into. Neither the layout nor its hall has to exist yet. */
export interface PlanImportTarget extends Input<'halls', 'create'> {
  /** The plan whose ids are reused for the file's seats. */
  before: HallPlan
}

/** @throws CommandFailure if the layout is ambiguous, or someone's work would be overwritten */
export async function targetOf(
  venue: PlanTarget,
  flags: PlanFlags & { hall: string },
): Promise<PlanImportTarget> {
  const hall = named(venue.halls.list.state().halls, one => one.hallId, flags.hall)
  const layouts = hall?.layouts ?? []
  if (!flags.layout && layouts.length > 1)
    throw new CommandFailure(
      `${hall?.name} has the layouts ${namesOf(layouts)}. Specify one with --layout.`,
      2,
    )
  const layout = flags.layout ? named(layouts, one => one.layoutId, flags.layout) : layouts[0]
  if (hall && !flags.takeOver) checkUndisturbed(hall, layout)
  const layoutName = layout?.name ?? flags.layout ?? venue.words.hallsText.firstLayout
  const hallId = hall?.hallId ?? newIdFor(flags.hall)
  // A new layout reuses the ids of another layout, so that a performance can move between the two.
  const source = [layout, ...layouts].find(one => one?.versions[0])
  const version = source?.versions[0]?.version
  return {
    hallId,
    name: hall?.name ?? flags.hall,
    licensedCapacity: flags.capacity ?? hall?.licensedCapacity ?? null,
    layoutId: layout?.layoutId ?? newIdFor(layoutName),
    layoutName,
    before:
      source && version ? await venue.planOf({ hallId, layoutId: source.layoutId, version }) : emptyPlan,
  }
}

function checkUndisturbed({ name, editor }: HallRow, layout: HallLayoutRow | undefined): void {
  const draft = layout?.versions.find(({ state }) => state === 'draft')
  const unless = 'Nothing was written. Add --take-over to continue anyway.'
  if (editor) throw new CommandFailure(`${editor.name} is editing ${name}. ${unless}`)
  if (draft && draft.savedBy !== commandActor().username)
    throw new CommandFailure(
      `${draft.savedBy} has saved a draft of ${name}, which the file would replace. ${unless}`,
    )
}

/** Saves `plan` as a page would. @returns its version, and whether it stayed a draft because of the venue's format version */
export async function store(
  { halls }: PlanTarget,
  { before: _, ...target }: PlanImportTarget,
  plan: HallPlan,
  { publishes, takeOver }: { publishes: boolean; takeOver: boolean },
): Promise<{ version: number; needsNewerFormat?: boolean }> {
  const by = commandActor()
  const { hallId, layoutId, name, layoutName, licensedCapacity } = target
  const editorId = newId()
  await halls.create(by, target)
  await halls.open(by, { hallId, editorId, takeOver })
  try {
    const hall = halls.list.state().halls.find(one => one.hallId === hallId)
    if (!hall?.layouts.some(one => one.layoutId === layoutId))
      await halls.nameLayout(by, { hallId, layoutId, name: layoutName })
    if (licensedCapacity && licensedCapacity !== hall?.licensedCapacity)
      await halls.edit(by, { hallId, name, licensedCapacity })
    const to = { hallId, layoutId, editorId }
    const saving = { storePiece: halls.storePiece.bind(halls, by), save: halls.save.bind(halls, by) }
    const { textId, version } = await savePlan(saving, to, plan)
    if (!publishes) return { version }
    return await halls.publish(by, { ...to, textId }).catch(error => {
      if (!(error instanceof ClusterFailure && error.reason === 'house-older')) throw error
      return { version, needsNewerFormat: true }
    })
  } finally {
    await halls.close(by, { hallId, editorId })
  }
}
