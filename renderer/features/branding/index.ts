import type { Feature } from '../../declared/feature'
import { loadedLater } from '../../ui/loaded-later'

export const feature: Feature = {
  settings: [
    {
      page: 'branding',
      place: 1,
      needs: 'manager',
      also: 'branding',
      words: words => words.brandingText.settings,
      Component: loadedLater('BrandingCards', () => import('./cards')),
    },
  ],
}
