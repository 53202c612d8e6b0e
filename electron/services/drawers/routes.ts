import type { Routes } from '../../terminal/routes'
import { statesOf } from '../../terminal/states'
import { onceSwitchedOn, type SettingsService } from '../settings'
import type { Drawers } from './service'

export const drawerRoutes = ({
  drawers,
  settings,
}: {
  drawers: Drawers
  settings: SettingsService
}): Routes<'drawers'> => ({
  drawers: {
    ...drawers,
    reverse: onceSwitchedOn(settings, drawers.reverse),
    takeIn: onceSwitchedOn(settings, drawers.takeIn),
    spotCount: onceSwitchedOn(settings, drawers.spotCount),
    setRules(by, rules) {
      const { seen, wanted } = rules
      const isNew =
        seen.cashOutUpToMinor !== wanted.cashOutUpToMinor || seen.goesOnAlone !== wanted.goesOnAlone
      return (isNew ? onceSwitchedOn(settings, drawers.setRules) : drawers.setRules)(by, rules)
    },
    state: (_, signal) => statesOf(drawers.state, signal),
  },
})
