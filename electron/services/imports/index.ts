import { capability, type Terminal } from '../../terminal/capability'
import type { Routes } from '../../terminal/routes'
import { createImports } from './lists/service'

export const importsCapability = capability({
  start: (terminal: Terminal) => ({ imports: createImports(terminal) }),
  routes: ({ imports }): Routes<'imports'> => ({ imports }),
})
