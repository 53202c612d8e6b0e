import { capability, type Terminal } from '../../terminal/capability'
import type { Routes } from '../../terminal/routes'
import type { SellingService } from '../selling'
import { createImports } from './lists/service'
import { createQuotas } from './quotas'
import { createShopImports } from './venue/service'

export const importsCapability = capability({
  start: (terminal: Terminal & { selling: SellingService }) => ({
    imports: { ...createImports(terminal), ...createShopImports(terminal), ...createQuotas(terminal) },
  }),
  routes: ({ imports }): Routes<'imports'> => ({ imports }),
})
