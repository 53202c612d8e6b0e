import { Menu } from '@base-ui/react/menu'
import type { ReactNode } from 'react'
import { classes } from './classes'
import { floatingLook } from './floating-look'
import { giveFocusBack } from './focus-back'

/** An item of a `MenuPanel`; position its icon with `absolute left-2`. */
export const menuItemLook = classes(
  'relative flex h-8 cursor-default items-center rounded-control pr-3 pl-8 outline-none',
  'data-[highlighted]:bg-hover data-[disabled]:text-ink-off',
)

export const menuLabelLook = 'px-2 py-1.5 text-meta text-ink-faint'

/**
 * The panel that a `Menu.Trigger` opens, right-aligned below it. After an item is clicked, the focus does not return to
 * the trigger, so that the next Enter goes to the screen.
 */
export function MenuPanel({ children }: { children: ReactNode }) {
  return (
    <Menu.Portal>
      <Menu.Positioner align="end" sideOffset={6} className="z-20">
        <Menu.Popup
          finalFocus={closedBy => closedBy === 'keyboard' || giveFocusBack()}
          className={classes(floatingLook, 'min-w-48 p-1')}
        >
          {children}
        </Menu.Popup>
      </Menu.Positioner>
    </Menu.Portal>
  )
}
