import { type ComponentType, createElement, lazy } from 'react'
import { mayCall, type RequiredRole } from '#shared/users/roles'
import type { SessionUser } from '#shared/users/session-contract'
import { CounterScreen } from '../features/selling/counter-screen'
import { partsKept } from '../features/selling/tender/tender-store'
import { appText } from '../ui/text'

/** Fetched when it is first opened: a cashier never needs it. */
const AdminScreen = lazy(async () => ({
  default: (await import('./offices/admin-screen')).AdminScreen,
}))

/** An order's steps take money and ask for a shift with the counter's forms. */
const OrdersScreen = lazy(async () => {
  const [{ OrdersScreen: Orders }, { DrawerQuestion }, { PayPanel }] = await Promise.all([
    import('../features/orders/orders-screen'),
    import('../features/selling/drawer/drawer-question'),
    import('../features/selling/tender/pay-panel'),
  ])
  const hasParts = (about: string) => partsKept(about).length > 0
  const fromCounter = { ShiftForm: DrawerQuestion, PayPanel, hasParts }
  return { default: () => createElement(Orders, { fromCounter }) }
})

const PeopleScreen = lazy(async () => ({
  default: (await import('../features/customers/customers-screen')).PeopleScreen,
}))

const DrawerScreen = lazy(async () => ({
  default: (await import('../features/drawers/drawer-screen')).DrawerScreen,
}))

const ManageScreen = lazy(async () => ({
  default: (await import('./offices/manage-screen')).ManageScreen,
}))

const ReportsScreen = lazy(async () => ({
  default: (await import('../features/reports/reports-screen')).ReportsScreen,
}))

const ClusterScreen = lazy(async () => ({
  default: (await import('./offices/cluster-screen')).ClusterScreen,
}))

const OrganiserScreen = lazy(async () => ({
  default: (await import('../features/organisers/own/organiser-screen')).OrganiserScreen,
}))

export interface Screen {
  /** The path after the `#`. The screen also handles all paths below it. */
  path: string
  name: string
  needs: RequiredRole
  Component: ComponentType
}

/** Every screen there is, in the order of the navigation. */
const screens: readonly Screen[] = [
  { path: '/counter', name: appText.screens.counter, needs: 'cashier', Component: CounterScreen },
  { path: '/orders', name: appText.screens.orders, needs: 'cashier', Component: OrdersScreen },
  { path: '/people', name: appText.screens.people, needs: 'cashier', Component: PeopleScreen },
  { path: '/drawer', name: appText.screens.drawer, needs: 'cashier', Component: DrawerScreen },
  { path: '/reports', name: appText.screens.reports, needs: 'manager', Component: ReportsScreen },
  { path: '/manage', name: appText.screens.manage, needs: 'manager', Component: ManageScreen },
  { path: '/cluster', name: appText.screens.cluster, needs: 'admin', Component: ClusterScreen },
  { path: '/admin', name: appText.screens.admin, needs: 'admin', Component: AdminScreen },
]

const organiserScreens: readonly Screen[] = [
  { path: '/organiser', name: appText.screens.organiser, needs: 'signed-in', Component: OrganiserScreen },
]

/** The screens that a user may open. */
export function screensFor({ role, presenter }: SessionUser): readonly Screen[] {
  if (presenter !== undefined) return organiserScreens
  return screens.filter(screen => mayCall(screen.needs, role))
}
