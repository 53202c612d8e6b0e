import { Menu } from '@base-ui/react/menu'
import { Ellipsis } from 'lucide-react'
import type { ReactNode } from 'react'
import { Button, IconButton } from '../../../ui/button'
import { classes } from '../../../ui/classes'
import { FailureCallout } from '../../../ui/failure-callout'
import { MenuPanel, menuItemLook } from '../../../ui/menu'
import { hallsText } from '../../../ui/text/later'
import { useAction } from '../../../ui/use-action'
import { usePageKeys } from '../../../ui/use-page-keys'

interface ActionsMenuProps<Action extends string> {
  label: string
  /** The label of each available action. */
  actions: Partial<Record<Action, string | false | undefined>>
  onAction(action: Action): void
}

/** The less common actions for a hall or a layout. */
export function ActionsMenu<Action extends string>({ label, actions, onAction }: ActionsMenuProps<Action>) {
  const offered = (Object.keys(actions) as Action[]).filter(action => actions[action])
  return (
    <Menu.Root>
      <Menu.Trigger render={<IconButton label={label} size="small" />}>
        <Ellipsis size={16} aria-hidden />
      </Menu.Trigger>
      <MenuPanel>
        {offered.map(action => (
          <Menu.Item key={action} className={classes(menuItemLook, 'pl-3!')} onClick={() => onAction(action)}>
            {actions[action]}
          </Menu.Item>
        ))}
      </MenuPanel>
    </Menu.Root>
  )
}

/** The form or confirmation opened by a menu action. Escape closes it. */
export function ActionPanel({ onClose, children }: { onClose(): void; children: ReactNode }) {
  usePageKeys({ Escape: onClose })
  return (
    <fieldset className="flex min-w-0 items-start justify-between border-line border-b bg-sunken">
      <div className="min-w-0 grow">{children}</div>
      <Button kind="quiet" size="small" keys="Esc" className="m-3" onClick={onClose}>
        {hallsText.cancel}
      </Button>
    </fieldset>
  )
}

/** Asks for confirmation before an irreversible action. */
export function Question({ asks, button, onYes }: { asks: string; button: string; onYes(): Promise<void> }) {
  const { state, busy, run } = useAction(onYes)
  return (
    <div className="grid justify-items-start gap-2 p-4">
      <p>{asks}</p>
      <FailureCallout state={state} />
      <Button kind="danger" busy={busy} onClick={() => run()}>
        {button}
      </Button>
    </div>
  )
}
