import { brought } from '#shared/imports/brought'
import { seasonPackage } from '#shared/seasons/package'
import { aggregate } from './aggregate'

/** A package of performances that are sold together. Its subscribers are found through the orders whose tickets refer to it. */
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
