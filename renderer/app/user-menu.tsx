import { Menu } from '@base-ui/react/menu'
import { Check, Hash, KeyRound, LogOut } from 'lucide-react'
import { useLocation } from 'wouter'
import type { SessionUser } from '#shared/contract/session'
import { mayCall } from '#shared/domain/roles'
import { signOut } from '../stores/session'
import { isCallFailure } from '../transport'
import { MenuPanel, menuItemLook, menuLabelLook } from '../ui/menu'
import { toggleOverlay } from '../ui/overlay'
import { appText } from './text'
import { chooseTheme, type Theme, useTheme } from './theme'
import { UserName, userLook } from './user-name'

const themes: readonly Theme[] = ['light', 'dark', 'system']

/** The signed-in user's menu: their own account, the theme, and sign-out. */
export function UserMenu({ user }: { user: SessionUser }) {
  const theme = useTheme(state => state.theme)
  const [, navigate] = useLocation()
  return (
    <Menu.Root>
      <Menu.Trigger aria-label={appText.menu.label(user.name)} className={userLook}>
        <UserName user={user} />
      </Menu.Trigger>
      <MenuPanel>
        <Menu.Group>
          <Menu.GroupLabel className={menuLabelLook}>{appText.menu.theme}</Menu.GroupLabel>
          <Menu.RadioGroup value={theme} onValueChange={chooseTheme}>
            {themes.map(value => (
              <Menu.RadioItem key={value} value={value} className={menuItemLook}>
                <Menu.RadioItemIndicator className="absolute left-2">
                  <Check size={16} aria-hidden />
                </Menu.RadioItemIndicator>
                {appText.menu.themes[value]}
              </Menu.RadioItem>
            ))}
          </Menu.RadioGroup>
        </Menu.Group>
        <Menu.Separator className="my-1 border-line border-t" />
        <Menu.Item className={menuItemLook} onClick={() => toggleOverlay('password')}>
          <KeyRound size={16} aria-hidden className="absolute left-2" />
          {appText.menu.password}
        </Menu.Item>
        {mayCall('manager', user.role) && (
          <Menu.Item className={menuItemLook} onClick={() => navigate('/manage/pin')}>
            <Hash size={16} aria-hidden className="absolute left-2" />
            {appText.menu.pin}
          </Menu.Item>
        )}
        <Menu.Separator className="my-1 border-line border-t" />
        <Menu.Item className={menuItemLook} onClick={() => void leave()}>
          <LogOut size={16} aria-hidden className="absolute left-2" />
          {appText.menu.signOut}
        </Menu.Item>
      </MenuPanel>
    </Menu.Root>
  )
}

async function leave() {
  try {
    await signOut()
  } catch (failure) {
    // The page has dropped the session either way; an unreachable terminal loses it with the connection.
    if (!isCallFailure(failure)) throw failure
  }
}
