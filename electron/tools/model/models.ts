import { generations } from './generations'
import type { ProtocolModel } from './model'
import { nodes } from './nodes'
import { selling } from './selling'

export const models: readonly ProtocolModel[] = [selling, nodes, generations]
