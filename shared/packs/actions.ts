import { z } from 'zod'
import { number, text } from '../base/action-fields'
import { packRules } from './pack'

export const packActions = {
  'packs-set': z.object(packRules.shape),
  'pack-divided': z.object({ edition: number, windows: z.array(text) }),
}
