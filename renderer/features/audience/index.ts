import type { Feature } from '../../declared/feature'
import { loadedLater } from '../../ui/loaded-later'

export const feature: Feature = {
  settings: [
    {
      page: 'selling',
      place: 20,
      needs: 'manager',
      also: 'window',
      words: words => words.settingsText.window,
      Component: loadedLater('AudienceCard', () => import('./rules-card')),
    },
  ],
}
