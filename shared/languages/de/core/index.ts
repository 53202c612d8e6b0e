import type { Catalogue } from '../..'
import { audit } from './audit'
import { desktop } from './desktop'
import { schema } from './schema'
import { things } from './things'
import { till } from './till'

export const coreText: Catalogue['coreText'] = {
  things,
  sentences: { ...till, ...desktop, ...audit, ...schema },
}
