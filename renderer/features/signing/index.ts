import type { Feature } from '../../declared/feature'
import { loadedLater } from '../../ui/loaded-later'

export const feature: Feature = {
  parts: [
    {
      slot: 'settings',
      place: 50,
      needs: 'manager',
      Component: loadedLater('SigningCard', () => import('./signing-card')),
    },
  ],
}
