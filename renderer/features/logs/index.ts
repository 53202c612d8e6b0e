import { type Feature, later } from '../../declared/feature'

export const feature: Feature = {
  pages: [
    {
      path: '/admin/logs',
      help: 'operating/health',
      entry: { place: 40, name: words => words.logsText.title },
      Component: later('LogsPage', () => import('./logs-page')),
    },
  ],
}
