import { capability, type Terminal } from '../../terminal/capability'
import type { Routes } from '../../terminal/routes'
import type { SellingService } from '../selling'
import { onceSwitchedOn, type SettingsService } from '../settings'
import { createPackages } from './packages'
import { createRenewal, endRenewals } from './renewal'
import { createSale } from './sale'

export const seasonsCapability = capability({
  start: (terminal: Terminal & { selling: SellingService; settings: SettingsService }) => ({
    seasons: { ...createPackages(terminal), ...createSale(terminal), ...createRenewal(terminal) },
    renewalEnds: endRenewals(terminal),
  }),
  alsoIn: ['training'],
  backgroundJobs: ({ renewalEnds }) => [renewalEnds],
  // Only `set` needs this guard: until a package exists, nothing else can write data that an older till would misread.
  routes: ({ seasons, settings }): Routes<'seasons'> => ({
    seasons: { ...seasons, set: onceSwitchedOn(settings, seasons.set) },
  }),
})
