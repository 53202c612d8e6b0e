import { z } from 'zod'
import { number, text } from '../base/action-fields'

export const seasonActions = {
  'package-set': z.object({ name: text, dates: number }),
  'package-removed': z.object({ name: text }),
  'renewal-begun': z.object({ name: text, until: text }),
}
