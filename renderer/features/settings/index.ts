import type { Feature } from '../../declared/feature'
import { loadedLater } from '../../ui/loaded-later'

export const feature: Feature = {
  pages: [
    {
      path: '/manage/settings',
      help: 'office/settings',
      entry: { place: 90, name: words => words.manageText.pages.settings },
      Component: loadedLater('SettingsPage', () => import('./settings-page')),
    },
  ],
}
