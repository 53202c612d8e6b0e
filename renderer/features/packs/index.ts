import type { Feature } from '../../declared/feature'
import { trainingId } from '../../transport/training-memory'
import { loadedLater } from '../../ui/loaded-later'

export const feature: Feature = {
  pages: [
    {
      path: '/manage/blanks/:eventId',
      partOf: '/manage/events',
      help: 'counter/offline-pack#enter-manual-tickets-afterwards',
      Component: loadedLater('LateManualTicketsPage', () => import('./late-manual-tickets-page')),
    },
  ],
  evening: [
    {
      place: 60,
      path: 'pack',
      name: words => words.packsText.title,
      help: 'counter/offline-pack',
      needs: 'cashier',
      Summary: trainingId
        ? loadedLater('NoPack', () => import('./summary'))
        : loadedLater('PackSummary', () => import('./summary')),
      Component: trainingId
        ? loadedLater('NoPack', () => import('./summary'))
        : loadedLater('PackPage', () => import('./pack-page')),
    },
  ],
}
