import { eventIterator } from '@orpc/contract'
import { z } from 'zod'
import { id } from '../base/ids'
import { reads, writes } from '../contract/procedure'
import { refusing } from '../contract/refusals'
import { planVersionId } from '../events/event'
import { hall, hallName, licensedCapacity, pieceLength, piecesAtMost, planVersion } from './halls'

/** `performances`: the number of upcoming performances that use this version. */
const versionRow = planVersion
  .pick({ version: true, state: true, savedAt: true, savedBy: true, textId: true, places: true })
  .extend({ performances: z.number() })
export type VersionRow = z.infer<typeof versionRow>

const hallRow = hall.extend({
  /** Newest version first. `behind`: the number of upcoming performances that should move to the published version. */
  layouts: z.array(hall.shape.layouts.element.extend({ versions: z.array(versionRow), behind: z.number() })),
  /** Absent if the hall is not being edited, or the editor's till is not running. */
  editor: hall.shape.editor.unwrap().extend({ name: z.string() }).optional(),
})
export type HallRow = z.infer<typeof hallRow>

/** `looseSeats`: seats in sections that predate the editor and so belong to no hall. */
const hallList = z.looseObject({ halls: z.array(hallRow), looseSeats: z.number() })
export type HallList = z.infer<typeof hallList>

const ofHall = z.strictObject({ hallId: id })
const ofLayout = ofHall.extend({ layoutId: id })
/** Each window generates its `editorId` once. */
const byEditor = ofLayout.extend({ editorId: id })
const details = { name: hallName, licensedCapacity: licensedCapacity.nullable() }
const packed = z.looseObject({ pieces: z.array(z.string()) })
const none = z.looseObject({})

const cannotEdit = refusing('NOT_FOUND', 'EDITED_MEANWHILE')
const cannotSave = { ...cannotEdit, ...refusing('HALL_TAKEN') }

/** Halls, their layouts, and the versions of each layout's plan. Plans are sent in packed form (shared/halls/packed). */
export const hallsContract = {
  /** Streams the list of all halls. */
  list: reads('manager').output(eventIterator(hallList)),
  read: reads('manager').input(z.strictObject(planVersionId.shape)).output(packed).errors(cannotEdit),
  /** The newest plan of a layout, straight from the cluster. `textId` is absent if nothing has been saved yet. */
  readNewest: reads('manager')
    .input(ofLayout)
    .output(packed.extend({ textId: z.string().optional() }))
    .errors(cannotEdit),
  /** The sections that belong to no hall, as a plan. A hall created from this plan can take over their performances. */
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

  /** Makes this window the hall's editor. Requires `takeOver` if another window is editing the hall. */
  open: writes('manager')
    .input(ofHall.extend({ editorId: id, takeOver: z.boolean() }))
    .output(none)
    .errors(cannotSave),
  close: writes('manager')
    .input(ofHall.extend({ editorId: id }))
    .output(none)
    .errors(cannotEdit),
  /** Stores one piece of a packed plan. It takes effect only when `save` is called with its `textId`. */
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
  /** Saves the stored pieces as the layout's draft. */
  save: writes('manager')
    .input(byEditor.extend({ textId: id, pieces: z.number().int().min(1).max(piecesAtMost) }))
    .output(z.looseObject({ version: z.number() }))
    .errors(cannotSave),
  discard: writes('manager').input(byEditor).output(none).errors(cannotSave),
  /** Publishes the draft with this `textId` and retires the layout's previous version. Performances are not affected. */
  publish: writes('manager')
    .input(byEditor.extend({ textId: id }))
    .output(z.looseObject({ version: z.number() }))
    .errors({ ...cannotSave, ...refusing('PLAN_UNFIT') }),
  /** Keeps new performances from using a published version. */
  retire: writes('manager').input(z.strictObject(planVersionId.shape)).output(none).errors(cannotEdit),
}
