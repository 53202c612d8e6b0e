import { setupPath } from '../../ui/paths'
import { SideScreen } from '../../ui/side-screen'
import { mailText, manageText, organisersText, setupText } from '../../ui/text/later'
import { ArticlesPage } from './codes/articles-page'
import { GiftsPage } from './codes/gifts-page'
import { VouchersPage } from './codes/vouchers-page'
import { EventRoutes } from './events/event-routes'
import { ListsPage } from './events/lists/lists-page'
import { HallRoutes } from './halls/hall-routes'
import { OrganisersPage } from './organisers/organisers-page'
import { OutboxPage } from './outbox/outbox-page'
import { PinPage } from './pin/pin-page'
import { SettingsPage } from './settings/settings-page'
import { SetupPage } from './setup/setup-page'

/** The managers' screen: a navigation with one page beside it. */
export function ManageScreen() {
  const { pages, navigation } = manageText
  return (
    <SideScreen
      label={navigation}
      pages={[
        { path: '/manage/events/*?', name: pages.events, Component: EventRoutes },
        { path: '/manage/halls/*?', name: pages.halls, Component: HallRoutes },
        { path: '/manage/lists', name: pages.lists, Component: ListsPage },
        { path: '/manage/vouchers', name: pages.vouchers, Component: VouchersPage },
        { path: '/manage/gifts', name: pages.gifts, Component: GiftsPage },
        { path: '/manage/articles', name: pages.articles, Component: ArticlesPage },
        { path: '/manage/outbox', name: mailText.outbox.title, Component: OutboxPage },
        { path: '/manage/organisers', name: organisersText.title, Component: OrganisersPage },
        { path: '/manage/settings', name: pages.settings, Component: SettingsPage },
        { path: setupPath, name: setupText.title, Component: SetupPage },
        { path: '/manage/pin', name: pages.pin, Component: PinPage },
      ]}
    />
  )
}
