import { mayCall, type Role } from '#shared/users/roles'
import type { SessionUser } from '#shared/users/session-contract'
import { type Feature, inOrder, type Screen } from '../declared/feature'
import { testCopy, trainingId } from '../transport/training-memory'
import { loadedLater } from '../ui/loaded-later'
import { appText } from '../ui/text'

const { manage, cluster, admin } = appText.screens
const load = () => import('./offices')
const offices: Feature = {
  screens: [
    {
      place: 60,
      path: '/manage',
      help: 'office/events',
      helpAt: { '/manage/events/dates': 'office/events#create-several-dates' },
      name: manage,
      needs: 'manager',
      Component: loadedLater('ManageScreen', load),
    },
    {
      place: 70,
      path: '/cluster',
      help: 'operating/health',
      name: cluster,
      needs: 'admin',
      Component: loadedLater('ClusterScreen', load),
    },
    {
      place: 80,
      path: '/admin',
      help: 'operating/staff',
      name: admin,
      needs: 'admin',
      Component: loadedLater('AdminScreen', load),
    },
  ],
}

const declared = import.meta.glob<Feature>('../features/*/index.ts', { eager: true, import: 'feature' })

/** The declarations of all capabilities. A new folder under `features` is picked up automatically. A test copy has no offices. */
export const features: readonly Feature[] = [testCopy ? {} : offices, ...Object.values(declared)]

/** The screens that a user is allowed to open, in navigation order. */
export function screensFor({ role, presenter }: SessionUser): readonly Screen[] {
  return inOrder(features.flatMap(({ screens = [] }) => screens)).filter(({ needs }) =>
    needs === 'organiser' ? presenter !== undefined : presenter === undefined && mayCall(needs, role),
  )
}

/** Subscribes to the feeds for a role. @returns the unsubscribe functions */
export const followFeeds = (role: Role): (() => void)[] =>
  features
    .flatMap(({ feeds = [] }) => feeds)
    .filter(({ needs, notInTraining }) => mayCall(needs, role) && !(notInTraining && trainingId))
    .map(({ follow }) => follow())
