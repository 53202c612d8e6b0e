import { generations } from './generations'
import type { Model } from './model'
import { nodes } from './nodes'
import { selling } from './selling'

export const models: readonly Model[] = [selling, nodes, generations]
