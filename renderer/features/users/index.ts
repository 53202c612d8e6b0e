import { Hash, KeyRound } from 'lucide-react'
import type { Feature } from '../../declared/feature'
import { loadedLater } from '../../ui/loaded-later'
import { toggleOverlay } from '../../ui/overlay'
import { appText } from '../../ui/text'

export const feature: Feature = {
  pages: [
    {
      path: '/manage/pin',
      help: 'operating/staff#set-a-pin-or-replace-a-locked-one',
      entry: { place: 110, group: 'settings', also: 'pin', name: words => words.manageText.pages.pin },
      Component: loadedLater('PinPage', () => import('./pin-page')),
    },
    {
      path: '/admin/users',
      help: 'operating/staff',
      entry: { place: 10, group: 'people', also: 'users', name: words => words.adminText.pages.users },
      Component: loadedLater('UsersPage', () => import('./staff/users-page')),
    },
  ],
  menu: [
    {
      place: 20,
      needs: 'signed-in',
      label: appText.menu.password,
      Icon: KeyRound,
      choose: () => toggleOverlay('password'),
    },
    {
      place: 40,
      needs: 'cashier',
      label: appText.menu.pin,
      Icon: Hash,
      choose: ({ role }, navigate) => (role === 'cashier' ? toggleOverlay('pin') : navigate('/manage/pin')),
    },
  ],
  dialogs: [
    { name: 'password', Component: loadedLater('PasswordDialog', () => import('./account/password-dialog')) },
    { name: 'pin', Component: loadedLater('PinDialog', () => import('./account/pin-dialog')) },
    {
      name: 'cashier',
      Component: loadedLater('CashierDialog', () => import('./account/cashier-dialog')),
    },
  ],
}
