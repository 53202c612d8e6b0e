import type { refusals } from '../../../contract/refusals'
import type { RefusalTexts } from '../../sentence'
import { accountSentences } from './accounts'
import { audienceSentences } from './audience'
import { callSentences } from './base'
import { brandingSentences } from './branding'
import { clusterSentences } from './cluster'
import { codeSentences } from './codes'
import { computersSentences } from './computers'
import { peopleSentences } from './customers'
import { drawerSentences } from './drawers'
import { eventSentences } from './events'
import { hallSentences } from './halls'
import { orderSentences } from './orders'
import { paperSentences } from './paper'
import { reportSentences } from './reports'
import { seasonSentences } from './seasons'
import { sellingSentences } from './selling'
import { shopSentences } from './shop'
import { stripeSentences } from './stripe'
import { accessSentences } from './users'
import { waitingSentences } from './waiting'

export const refusalText: RefusalTexts<typeof refusals> = {
  ...accessSentences,
  ...accountSentences,
  ...audienceSentences,
  ...brandingSentences,
  ...callSentences,
  ...clusterSentences,
  ...codeSentences,
  ...computersSentences,
  ...drawerSentences,
  ...eventSentences,
  ...hallSentences,
  ...orderSentences,
  ...paperSentences,
  ...peopleSentences,
  ...reportSentences,
  ...sellingSentences,
  ...waitingSentences,
  ...seasonSentences,
  ...stripeSentences,
  ...shopSentences,
}
