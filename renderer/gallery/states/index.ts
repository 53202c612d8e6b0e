import { audienceStates } from './audience'
import { cardTerminalStates } from './card-terminal'
import { clusterStates } from './cluster'
import { counterStates } from './counter'
import { dayStates } from './day'
import { demonstrationStates } from './demonstration'
import { drawerStates } from './drawer'
import { goodsStates } from './goods'
import { hallStates } from './halls'
import { mailStates } from './mail'
import { notificationStates } from './notifications'
import { officeStates } from './office'
import { organiserStates } from './organisers'
import { peopleStates } from './people'
import { printerStates } from './printers'
import { reservationStates } from './reservations'

/** Every state that the gallery shows and e2e/looks tests, as `screen/state`. */
export const states = {
  ...counterStates,
  ...goodsStates,
  ...notificationStates,
  ...cardTerminalStates,
  ...audienceStates,
  ...reservationStates,
  ...drawerStates,
  ...dayStates,
  ...mailStates,
  ...officeStates,
  ...printerStates,
  ...organiserStates,
  ...peopleStates,
  ...hallStates,
  ...clusterStates,
  ...demonstrationStates,
}

export const sizes = [
  { width: 1280, height: 720 },
  { width: 960, height: 600 },
  { width: 1920, height: 1080 },
]
