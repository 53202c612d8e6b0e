import type { Log } from '../../platform/logging/log'
import type { AgentMemory, Identity } from './record'
import type { Sight } from './rules/word'

/** A node agent's files are in `folder`, which is a subfolder of the data folder. */
export interface AgentFolders {
  dataDir: string
  folder: string
}

/** The dependencies shared by every part of a running node agent. */
export interface NodeAgentDependencies extends AgentFolders {
  identity: Identity
  memory: AgentMemory
  sight(): Sight
  log: Log
}
