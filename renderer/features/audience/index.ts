import type { Feature } from '../../declared/feature'
import { loadedLater } from '../../ui/loaded-later'

export const feature: Feature = {
  parts: [
    {
      slot: 'settings',
      place: 20,
      needs: 'manager',
      Component: loadedLater('AudienceCard', () => import('./rules-card')),
    },
  ],
}
