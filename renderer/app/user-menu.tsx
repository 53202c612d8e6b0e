import { Menu } from '@base-ui/react/menu'
import { Check, LogOut } from 'lucide-react'
import { useLocation } from 'wouter'
import { languageNames } from '#shared/base/language'
import type { SessionUser } from '#shared/users/session-contract'
import type { MenuEntry } from '../declared/feature'
import { Kbd } from '../ui/kbd'
import { MenuPanel, menuItemLook, menuLabelLook } from '../ui/menu'
import { appText, languagesText } from '../ui/text'
import { language } from '../ui/text/language'
import { chooseLanguage } from './language'
import { leave, useMenuEntries } from './menu-entries'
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
        <Entries user={user} />
        <Menu.Separator className="my-1 border-line border-t" />
        <Menu.Item className={menuItemLook} onClick={() => void leave()}>
          <LogOut size={16} aria-hidden className="absolute left-2" />
          {appText.menu.signOut}
        </Menu.Item>
      </MenuPanel>
    </Menu.Root>
  )
}

function Entries({ user }: { user: SessionUser }) {
  const entries = useMenuEntries()
  return (
    <>
      <Menu.Separator className="my-1 border-line border-t" />
      {entries.map(entry => (
        <Entry key={entry.place} entry={entry} user={user} />
      ))}
    </>
  )
}

function Entry({ entry, user }: { entry: MenuEntry; user: SessionUser }) {
  const { label, Icon, keys, choose } = entry
  const [, navigate] = useLocation()
  return (
    <Menu.Item className={menuItemLook} onClick={() => choose(user, navigate)}>
      <Icon size={16} aria-hidden className="absolute left-2" />
      {label}
      {keys && (
        <span className="ml-auto pl-2">
          <Kbd>{keys}</Kbd>
        </span>
      )}
    </Menu.Item>
  )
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
