import type { Feature } from '../../declared/feature'
import { loadedLater } from '../../ui/loaded-later'
import { offersTestDevices } from '../settings/parts/test-devices'

export const feature: Feature = {
  settings: [
    {
      page: 'till',
      place: 50,
      needs: 'manager',
      also: 'signing',
      words: words => words.signingText,
      isOffered: offersTestDevices,
      Component: loadedLater('SigningCard', () => import('./signing-card')),
    },
  ],
}
