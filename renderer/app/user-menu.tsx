import { Menu } from '@base-ui/react/menu'
import { Bell, Check, GraduationCap, Hash, KeyRound, LogOut, PanelTop, Users } from 'lucide-react'
import { useLocation } from 'wouter'
import { languageNames } from '#shared/base/language'
import { mayCall } from '#shared/users/roles'
import type { SessionUser } from '#shared/users/session-contract'
import { keyOf } from '../features/selling/keys/keys'
import { signOut } from '../stores/session'
import { useTerminal } from '../stores/terminal'
import { isCallFailure } from '../transport'
import { trainingId } from '../transport/training-memory'
import { Kbd } from '../ui/kbd'
import { MenuPanel, menuItemLook, menuLabelLook } from '../ui/menu'
import { toggleOverlay } from '../ui/overlay'
import { appText, languagesText } from '../ui/text'
import { language } from '../ui/text/language'
import { hideBar, useIsBarHidden } from '../features/demonstration/bar-memory'
import { chooseLanguage } from './language'
import { chooseTheme, useTheme } from './theme'
import { UserName, userLook } from './user-name'

/** The signed-in user's menu: their own account, the theme, and sign-out. */
export function UserMenu({ user }: { user: SessionUser }) {
  const theme = useTheme(state => state.theme)
  return (
    <Menu.Root>
      <Menu.Trigger aria-label={appText.menu.label(user.name)} className={userLook}>
        <UserName user={user} />
      </Menu.Trigger>
      <MenuPanel>
        <Choice label={appText.menu.theme} names={appText.menu.themes} value={theme} onValue={chooseTheme} />
        <Choice label={languagesText.own} names={languageNames} value={language} onValue={chooseLanguage} />
        {!trainingId && <RealItems user={user} />}
        <Menu.Separator className="my-1 border-line border-t" />
        <Menu.Item className={menuItemLook} onClick={() => void leave()}>
          <LogOut size={16} aria-hidden className="absolute left-2" />
          {appText.menu.signOut}
        </Menu.Item>
      </MenuPanel>
    </Menu.Root>
  )
}

/** What a training leaves out: a password that is changed there would be the real one. */
function RealItems({ user }: { user: SessionUser }) {
  const [, navigate] = useLocation()
  const isDemo = useTerminal(state => Boolean(state.welcome?.demoUsers.length))
  const isBarHidden = useIsBarHidden()
  return (
    <>
      <Menu.Separator className="my-1 border-line border-t" />
      {mayCall('cashier', user.role) && (
        <Menu.Item className={menuItemLook} onClick={() => toggleOverlay('notifications')}>
          <Bell size={16} aria-hidden className="absolute left-2" />
          {appText.notifications.title}
        </Menu.Item>
      )}
      <Menu.Item className={menuItemLook} onClick={() => toggleOverlay('password')}>
        <KeyRound size={16} aria-hidden className="absolute left-2" />
        {appText.menu.password}
      </Menu.Item>
      {mayCall('cashier', user.role) && (
        <Menu.Item className={menuItemLook} onClick={() => toggleOverlay('cashier')}>
          <Users size={16} aria-hidden className="absolute left-2" />
          {appText.cashierChange.title}
          <span className="ml-auto pl-2">
            <Kbd>{keyOf('cashier')}</Kbd>
          </span>
        </Menu.Item>
      )}
      {mayCall('cashier', user.role) && (
        <Menu.Item
          className={menuItemLook}
          onClick={() => (user.role === 'cashier' ? toggleOverlay('pin') : navigate('/manage/pin'))}
        >
          <Hash size={16} aria-hidden className="absolute left-2" />
          {appText.menu.pin}
        </Menu.Item>
      )}
      {mayCall('cashier', user.role) && (
        <Menu.Item className={menuItemLook} onClick={() => toggleOverlay('training')}>
          <GraduationCap size={16} aria-hidden className="absolute left-2" />
          {appText.menu.training}
        </Menu.Item>
      )}
      {isDemo && isBarHidden && (
        <Menu.Item className={menuItemLook} onClick={() => hideBar(false)}>
          <PanelTop size={16} aria-hidden className="absolute left-2" />
          {appText.menu.demonstrationBar}
        </Menu.Item>
      )}
    </>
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

function Choice<Value extends string>(props: {
  label: string
  names: Record<Value, string>
  value: Value
  onValue(value: Value): unknown
}) {
  return (
    <Menu.Group>
      <Menu.GroupLabel className={menuLabelLook}>{props.label}</Menu.GroupLabel>
      <Menu.RadioGroup value={props.value} onValueChange={props.onValue}>
        {Object.entries<string>(props.names).map(([value, name]) => (
          <Menu.RadioItem key={value} value={value} className={menuItemLook}>
            <Menu.RadioItemIndicator className="absolute left-2">
              <Check size={16} aria-hidden />
            </Menu.RadioItemIndicator>
            {name}
          </Menu.RadioItem>
        ))}
      </Menu.RadioGroup>
    </Menu.Group>
  )
}
