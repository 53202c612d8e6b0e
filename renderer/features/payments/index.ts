import type { Feature } from '../../declared/feature'
import { loadedLater } from '../../ui/loaded-later'

export const feature: Feature = {
  parts: [
    {
      slot: 'strips',
      place: 35,
      needs: 'manager',
      Component: loadedLater('AlertStrip', () => import('./alerts')),
    },
  ],
}
