import type { Feature } from '../../declared/feature'
import { loadedLater } from '../../ui/loaded-later'
import { stripePath } from '../../ui/paths'

export const feature: Feature = {
  pages: [
    {
      path: stripePath,
      help: 'office/stripe',
      entry: { place: 105, group: 'settings', also: 'stripe', name: words => words.stripeText.title },
      Component: loadedLater('StripePage', () => import('./stripe-page')),
    },
  ],
}
