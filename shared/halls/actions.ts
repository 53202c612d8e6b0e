import { z } from 'zod'
import { named, number, text } from '../base/action-fields'

const ofVersion = z.object({ layoutId: text, version: number })

export const hallActions = {
  'hall-created': named,
  'hall-edited': named.extend({ licensedCapacity: number.nullable() }),
  'hall-removed': named,
  'hall-taken-over': z.object({ from: text }),
  'layout-named': named.extend({ layoutId: text }),
  'plan-published': ofVersion.extend({ places: number }),
  'plan-retired': ofVersion,
  'draft-discarded': ofVersion,
}
