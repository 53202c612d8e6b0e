import { eventIterator } from '@orpc/contract'
import { z } from 'zod'
import { id } from '../base/ids'
import { reads, writes } from '../contract/procedure'
import { refusing } from '../contract/refusals'
import { planVersionId } from '../events/event'
import { hall, hallName, licensedCapacity, pieceLength, piecesAtMost, planVersion } from './halls'

/** `performances`: how many performances that are still to come use this version. */
const versionRow = planVersion
  .pick({ version: true, state: true, savedAt: true, savedBy: true, textId: true, places: true })
  .extend({ performances: z.number() })
export type VersionRow = z.infer<typeof versionRow>

const hallRow = hall.extend({
  /** The newest version comes first. `behind`: the coming performances that should move to the published one. */
  layouts: z.array(hall.shape.layouts.element.extend({ versions: z.array(versionRow), behind: z.number() })),
  /** Absent if nobody edits the hall, or the editor's till does not run. */
  editor: hall.shape.editor.unwrap().extend({ name: z.string() }).optional(),
})
export type HallRow = z.infer<typeof hallRow>

/** `looseSeats`: seats of sections that belong to no hall, because they are older than the editor. */
const hallList = z.looseObject({ halls: z.array(hallRow), looseSeats: z.number() })
export type HallList = z.infer<typeof hallList>

const ofHall = z.strictObject({ hallId: id })
const ofLayout = ofHall.extend({ layoutId: id })
/** A window draws its `editorId` once. */
const byEditor = ofLayout.extend({ editorId: id })
const details = { name: hallName, licensedCapacity: licensedCapacity.nullable() }
const packed = z.looseObject({ pieces: z.array(z.string()) })
const none = z.looseObject({})

const cannotEdit = refusing('NOT_FOUND', 'EDITED_MEANWHILE')
const cannotSave = { ...cannotEdit, ...refusing('HALL_TAKEN') }

/** Halls, their layouts, and the versions of each layout's plan. Plans travel packed (shared/halls/packed). */
export const hallsContract = {
  /** All halls, now and at each change. */
  list: reads('manager').output(eventIterator(hallList)),
  read: reads('manager').input(z.strictObject(planVersionId.shape)).output(packed).errors(cannotEdit),
  /** The newest plan of a layout, straight from the cluster. `textId` is absent if nothing was saved yet. */
  readNewest: reads('manager')
    .input(ofLayout)
    .output(packed.extend({ textId: z.string().optional() }))
    .errors(cannotEdit),
  /** The sections that belong to no hall, as a plan. A hall that begins with it can take over their performances. */
  readLoose: reads('manager').output(packed),

  /** Creates a hall with its first layout. The page generates the ids. */
  create: writes('manager')
    .input(ofLayout.extend({ ...details, layoutName: hallName }))
    .output(none)
    .errors(cannotEdit),
  edit: writes('manager').input(ofHall.extend(details)).output(none).errors(cannotEdit),
  /** Removes a hall that no performance uses. */
  remove: writes('manager')
    .input(ofHall)
    .output(none)
    .errors({ ...cannotEdit, ...refusing('HALL_IN_USE') }),
  /** Adds a layout, or renames it. */
  nameLayout: writes('manager')
    .input(ofLayout.extend({ name: hallName }))
    .output(none)
    .errors(cannotEdit),

  /** Makes this window the hall's editor. While another window edits the hall, that needs `takeOver`. */
  open: writes('manager')
    .input(ofHall.extend({ editorId: id, takeOver: z.boolean() }))
    .output(none)
    .errors(cannotSave),
  close: writes('manager')
    .input(ofHall.extend({ editorId: id }))
    .output(none)
    .errors(cannotEdit),
  /** Stores one piece of a packed plan. The piece counts only when `save` names its `textId`. */
  storePiece: writes('manager')
    .input(
      byEditor.extend({
        textId: id,
        n: z
          .number()
          .int()
          .min(0)
          .max(piecesAtMost - 1),
        text: z.string().min(1).max(pieceLength),
      }),
    )
    .output(none)
    .errors(cannotSave),
  /** Makes the stored pieces the layout's draft. */
  save: writes('manager')
    .input(byEditor.extend({ textId: id, pieces: z.number().int().min(1).max(piecesAtMost) }))
    .output(z.looseObject({ version: z.number() }))
    .errors(cannotSave),
  discard: writes('manager').input(byEditor).output(none).errors(cannotSave),
  /** Publishes the draft with this `textId`, and retires the layout's version before. No performance changes. */
  publish: writes('manager')
    .input(byEditor.extend({ textId: id }))
    .output(z.looseObject({ version: z.number() }))
    .errors({ ...cannotSave, ...refusing('PLAN_UNFIT') }),
  /** Keeps new performances from using a published version. */
  retire: writes('manager').input(z.strictObject(planVersionId.shape)).output(none).errors(cannotEdit),
}
