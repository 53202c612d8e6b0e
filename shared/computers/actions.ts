import { z } from 'zod'
import { named, number } from '../base/action-fields'

export const computersActions = {
  'votes-chosen': z.object({ votes: number }),
  'computer-changed': named.extend({ keepsData: z.boolean() }),
  'computer-replaced': named,
  'computer-stolen': named,
}
