import type { Log } from '../../platform/logging/log'
import type { Identity, Memory } from './record'
import type { Sight } from './rules/word'

/** A node agent's files are in `folder`, which is a subfolder of the data folder. */
export interface Folders {
  dataDir: string
  folder: string
}

/** What every part of a running node agent starts from. */
export interface Parts extends Folders {
  identity: Identity
  memory: Memory
  sight(): Sight
  log: Log
}
