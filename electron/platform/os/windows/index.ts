import type { Platform } from '../model'
import { autostart } from './autostart'
import { checks } from './checks'
import { drives } from './drives'
import { files } from './files'
import { locations } from './locations'
import { paths } from './paths'
import { printers } from './printers'
import { processes } from './processes'
import { session } from './session'

export const windows: Platform = {
  name: 'windows',
  processes,
  files,
  paths,
  drives,
  locations,
  session,
  autostart,
  checks,
  printers,
}
