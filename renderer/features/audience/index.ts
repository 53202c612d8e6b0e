import { type Feature, later } from '../../declared/feature'

export const feature: Feature = {
  parts: [
    {
      slot: 'settings',
      place: 20,
      needs: 'manager',
      Component: later('AudienceCard', () => import('./rules-card')),
    },
  ],
}
