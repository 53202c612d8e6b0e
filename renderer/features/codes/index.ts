import { type Feature, later } from '../../declared/feature'

export const feature: Feature = {
  pages: [
    {
      path: '/manage/vouchers',
      help: 'office/codes',
      entry: { place: 40, name: words => words.manageText.pages.vouchers },
      Component: later('VouchersPage', () => import('./vouchers-page')),
    },
    {
      path: '/manage/gifts',
      help: 'office/codes',
      entry: { place: 50, name: words => words.manageText.pages.gifts },
      Component: later('GiftsPage', () => import('./gifts-page')),
    },
    {
      path: '/manage/articles',
      help: 'office/codes',
      entry: { place: 60, name: words => words.manageText.pages.articles },
      Component: later('ArticlesPage', () => import('./articles-page')),
    },
  ],
}
