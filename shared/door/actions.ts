import { z } from 'zod'
import { text } from '../base/action-fields'

export const doorActions = {
  'reentry-set': z.object({ isAllowed: z.boolean() }),
  'door-question-set': z.object({ question: text }),
}
