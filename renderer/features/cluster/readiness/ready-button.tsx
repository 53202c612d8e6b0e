import { Popover } from '@base-ui/react/popover'
import { Button } from '../../../ui/button'
import { classes } from '../../../ui/classes'
import { floatingLook } from '../../../ui/floating-look'
import { readinessText as text } from '../../../ui/text/later'
import { Findings } from './findings'

/** The button that runs the readiness checks before the doors open. */
export function ReadyButton() {
  return (
    <Popover.Root>
      <Popover.Trigger render={<Button>{text.ask}</Button>} />
      <Popover.Portal>
        <Popover.Positioner align="end" sideOffset={6} className="z-20">
          <Popover.Popup aria-label={text.ask} className={classes(floatingLook, 'w-110')}>
            <Findings />
          </Popover.Popup>
        </Popover.Positioner>
      </Popover.Portal>
    </Popover.Root>
  )
}
