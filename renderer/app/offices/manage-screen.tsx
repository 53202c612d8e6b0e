import { setupPath } from '../../ui/paths'
import { SideScreen } from '../../declared/side-screen'
import { mailText, manageText, organisersText, setupText } from '../../ui/text/later'
import { ArticlesPage } from '../../features/codes/articles-page'
import { GiftsPage } from '../../features/codes/gifts-page'
import { VouchersPage } from '../../features/codes/vouchers-page'
import { EventRoutes } from '../../features/events/event-routes'
import { ListsPage } from '../../features/events/lists/lists-page'
import { HallRoutes } from '../../features/halls/hall-routes'
import { OrganisersPage } from '../../features/organisers/organisers-page'
import { OutboxPage } from '../../features/mail/outbox-page'
import { PinPage } from '../../features/users/pin-page'
import { SettingsPage } from '../../features/settings/settings-page'
import { SetupPage } from '../../features/tills/setup/setup-page'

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
