import type { Feature } from '../../declared/feature'
import { loadedLater } from '../../ui/loaded-later'
import { paletteText } from '../../ui/text'

export const feature: Feature = {
  pages: [
    {
      path: '/manage/vouchers',
      help: 'office/vouchers',
      entry: { place: 40, group: 'offers', also: 'vouchers', name: words => words.manageText.pages.vouchers },
      Component: loadedLater('VouchersPage', () => import('./vouchers-page')),
    },
    {
      path: '/manage/gifts',
      help: 'office/vouchers#issue-a-complimentary-gift-card',
      entry: { place: 50, group: 'offers', also: 'gifts', name: words => words.manageText.pages.gifts },
      Component: loadedLater('GiftsPage', () => import('./gifts-page')),
    },
    {
      path: '/manage/articles',
      help: 'office/vouchers#add-merchandise',
      entry: { place: 60, group: 'offers', also: 'articles', name: words => words.manageText.pages.articles },
      Component: loadedLater('ArticlesPage', () => import('./articles-page')),
    },
  ],
  finders: [
    {
      place: 70,
      heading: paletteText.giftBalance,
      screen: '/counter',
      find: async (...asked) => (await import('./finders')).giftCard(...asked),
    },
  ],
}
