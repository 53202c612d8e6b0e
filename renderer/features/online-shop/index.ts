import type { Feature } from '../../declared/feature'
import { loadedLater } from '../../ui/loaded-later'

export const feature: Feature = {
  pages: [
    {
      path: '/manage/online-shop',
      help: 'office/online-shop',
      entry: { place: 104, group: 'settings', also: 'onlineShop', name: words => words.onlineShopText.title },
      Component: loadedLater('OnlineShopPage', () => import('./online-shop-page')),
    },
  ],
}
