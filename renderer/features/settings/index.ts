import { type Feature, later } from '../../declared/feature'

export const feature: Feature = {
  pages: [
    {
      path: '/manage/settings',
      help: 'office/settings',
      entry: { place: 90, name: words => words.manageText.pages.settings },
      Component: later('SettingsPage', () => import('./settings-page')),
    },
  ],
}
