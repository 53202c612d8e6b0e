import { type Feature, later } from '../../declared/feature'

export const feature: Feature = {
  parts: [
    {
      slot: 'settings',
      place: 50,
      needs: 'manager',
      Component: later('SigningCard', () => import('./signing-card')),
    },
  ],
}
