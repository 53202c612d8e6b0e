import type { refusals } from '../../../errors/refusals'
import type { Sentences } from '../../sentence'
import { accessSentences } from './access'
import { audienceSentences } from './audience'
import { callSentences } from './calls'
import { clusterSentences } from './cluster'
import { codeSentences } from './codes'
import { drawerSentences } from './drawers'
import { eventSentences } from './events'
import { hallSentences } from './halls'
import { orderSentences } from './orders'
import { paperSentences } from './paper'
import { peopleSentences } from './people'
import { reportSentences } from './reports'
import { sellingSentences } from './selling'

export const refusalText: Sentences<typeof refusals> = {
  ...accessSentences,
  ...audienceSentences,
  ...callSentences,
  ...clusterSentences,
  ...codeSentences,
  ...drawerSentences,
  ...eventSentences,
  ...hallSentences,
  ...orderSentences,
  ...paperSentences,
  ...peopleSentences,
  ...reportSentences,
  ...sellingSentences,
}
