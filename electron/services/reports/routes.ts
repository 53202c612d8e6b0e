import type { Service } from '#shared/contract/service'
import { isPlainShare } from '#shared/drawers/terms'
import type { Warehouse } from '../../data/warehouse'
import { readTypedPath } from '../../platform/os/typed-path'
import type { Routes } from '../../terminal/routes'
import { statesOf } from '../../terminal/states'
import type { Settlements } from '../drawers'
import { onceSwitchedOn, type SettingsService } from '../settings'
import type { Summaries } from './summaries'

interface ReportRouteDependencies {
  warehouse: Warehouse
  accounts: Service<'reports', 'accounts' | 'setAccounts'>
  months: Service<'reports', 'closeMonth'>
  settlements: Settlements
  summaries: Summaries
  settings: SettingsService
  targets: Service<'reports', 'targets' | 'setTargets'>
}

export const reportRoutes = ({
  warehouse,
  accounts,
  months,
  settlements,
  summaries,
  settings,
  targets,
}: ReportRouteDependencies): Routes<'reports' | 'summaries'> => ({
  reports: {
    ...warehouse,
    ...accounts,
    closeMonth: onceSwitchedOn(settings, months.closeMonth),
    ...settlements,
    ...targets,
    async settle(by, input) {
      if (!isPlainShare(input.seen)) await settings.raiseFor(by, 'changes')
      return settlements.settle(by, input)
    },
    state: (_, signal) => statesOf(warehouse, signal),
    query: ({ sql }) => warehouse.query(sql),
  },
  summaries: {
    state: (_, signal) => statesOf(summaries, signal),
    async setFolder(by, { operationId, folder: typed }) {
      const folder = typed === null ? null : readTypedPath(typed, summaries.state().folder)
      await settings.setSummaryFolder(by, { operationId, folder })
      summaries.writeTo(folder ?? undefined)
    },
  },
})
