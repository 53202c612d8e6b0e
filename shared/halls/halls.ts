import { z } from 'zod'
import { id, nameId } from '../base/ids'
import { instant, planVersionId } from '../events/event'
import { standingArea } from './plan'
import { fixture, zone } from './venue'

/** The length in characters of one piece of a packed plan, and the maximum number of pieces. */
export const pieceLength = 600_000
export const piecesAtMost = 20

export const hallName = z.string().trim().min(1).max(80)
export const licensedCapacity = z.number().int().min(1).max(10_000_000)

/** A room where performances take place. Several layouts, such as with and without the pit, can be in use at the same time. */
export const hall = z.looseObject({
  hallId: id,
  name: hallName,
  licensedCapacity: licensedCapacity.optional(),
  layouts: z.array(z.looseObject({ layoutId: id, name: hallName })),
  /** The only window that is allowed to save this hall's plans. Another window can take over. */
  editor: z.looseObject({ editorId: id, username: nameId, terminalId: id, since: instant }).optional(),
})
export type Hall = z.infer<typeof hall>

/** A section of a published version. `sectionId` identifies the stored section, which is immutable. */
const publishedSection = z.looseObject({ areaId: id, sectionId: id, name: z.string(), seats: z.number() })

/**
 * One version of a layout. A layout has at most one draft and one published version, because publishing retires the
 * previous version. Existing performances keep a retired version, but new ones cannot use it.
 */
export const planVersion = planVersionId.extend({
  state: z.enum(['draft', 'published', 'retired', 'other']),
  savedAt: instant,
  savedBy: nameId,
  /** The packed plan is stored under this id, in `pieces` parts. */
  textId: id,
  pieces: z.number().int().min(1),
  places: z.number().int().min(0),
  /** These four fields hold the data that tills need for selling. They are empty in a draft. */
  sections: z.array(publishedSection),
  standing: z.array(standingArea),
  zones: z.array(zone),
  fixtures: z.array(fixture),
})
export type PlanVersion = z.infer<typeof planVersion>
