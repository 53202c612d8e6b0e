import type { Feature } from '../../declared/feature'
import { loadedLater } from '../../ui/loaded-later'

export const feature: Feature = {
  pages: [
    {
      path: '/admin/logs',
      help: 'operating/health#read-the-logs',
      entry: { place: 40, group: 'support', also: 'logs', name: words => words.logsText.title },
      Component: loadedLater('LogsPage', () => import('./logs-page')),
    },
  ],
}
