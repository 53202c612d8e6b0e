import { z } from 'zod'
import { text } from '../base/action-fields'

const ofOrder = z.object({ order: text })

export const pickUpActions = { 'envelope-collected': ofOrder, 'envelope-left': ofOrder }
