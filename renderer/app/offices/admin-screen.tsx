import { useUnreadable } from '../../stores/unreadable'
import { Tag } from '../../ui/chip'
import { SideScreen } from '../../declared/side-screen'
import { count } from '../../ui/text'
import { adminText, logsText, programsText } from '../../ui/text/later'
import { KeyspacePage } from '../../features/cluster/keyspace/keyspace-page'
import { LogsPage } from '../../features/logs/logs-page'
import { ProgramsPage } from '../../features/api/programs-page'
import { SalesQueryPage } from '../../features/reports/sales-query/sales-query-page'
import { UnreadablePage } from '../../features/cluster/keyspace/unreadable-page'
import { UsersPage } from '../../features/users/staff/users-page'

/** The admins' screen: a navigation with one page beside it. */
export function AdminScreen() {
  const unreadable = useUnreadable(state => state.values.length)
  const { pages, navigation } = adminText
  return (
    <SideScreen
      label={navigation}
      pages={[
        { path: '/admin/users', name: pages.users, Component: UsersPage },
        { path: '/admin/programs', name: programsText.title, Component: ProgramsPage },
        { path: '/admin/sales', name: pages.salesQuery, Component: SalesQueryPage },
        { path: '/admin/logs', name: logsText.title, Component: LogsPage },
        { path: '/admin/keyspace', name: pages.keyspace, Component: KeyspacePage },
        {
          path: '/admin/unreadable',
          name: pages.unreadable,
          Component: UnreadablePage,
          mark: unreadable > 0 && <Tag tone="warn">{count(unreadable)}</Tag>,
        },
      ]}
    />
  )
}
