import { brought } from '#shared/imports/brought'
import { seasonPackage } from '#shared/seasons/package'
import { aggregate } from './aggregate'

/** Performances that are sold together. Its subscribers are in the orders, whose tickets name it. */
export const packages = aggregate(
  'package',
  ['packageId'],
  seasonPackage.extend({ brought: brought.optional() }),
  {
    kept: true,
    person: 'nobody',
    secrets: [],
    repeats: ['packageId'],
    training: 'all',
    comesBack: 'newest',
    since: '0.11.0',
  },
)
