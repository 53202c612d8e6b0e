import { type Feature, later } from '../../declared/feature'
import { appText } from '../../ui/text'

export const feature: Feature = {
  screens: [
    {
      place: 90,
      path: '/organiser',
      help: 'office/organisers',
      name: appText.screens.organiser,
      needs: 'organiser',
      Component: later('OrganiserScreen', () => import('./own/organiser-screen')),
    },
  ],
  pages: [
    {
      path: '/manage/organisers',
      help: 'office/organisers',
      entry: { place: 80, name: words => words.organisersText.title },
      Component: later('OrganisersPage', () => import('./organisers-page')),
    },
  ],
}
