import type { Platform } from '../model'
import { files, paths } from '../posix'
import { printers } from '../posix-printers'
import { autostart } from './autostart'
import { checks } from './checks'
import { drives } from './drives'
import { locations } from './locations'
import { processes } from './processes'
import { session } from './session'

export const linux: Platform = {
  name: 'linux',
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
