import { Tooltip } from '@base-ui/react/tooltip'
import type { ReactElement } from 'react'
import { classes } from '../../ui/classes'
import { floatingLook } from '../../ui/floating-look'
import { meaningOf } from '../../ui/text/later'

/** Marks a name that has a definition. */
export const definedLook =
  'underline decoration-line-control decoration-dotted underline-offset-3 print:no-underline'

/** Shows a definition while its child is hovered or has the keyboard focus. */
export function Defined({ as: meaning, children }: { as: string | undefined; children: ReactElement }) {
  if (!meaning) return children
  return (
    <Tooltip.Root>
      <Tooltip.Trigger delay={150} aria-description={meaning} render={children} />
      <Tooltip.Portal>
        <Tooltip.Positioner sideOffset={6} className="z-30 print:hidden">
          <Tooltip.Popup role="tooltip" className={classes(floatingLook, 'max-w-80 px-3 py-2 text-meta')}>
            {meaning}
          </Tooltip.Popup>
        </Tooltip.Positioner>
      </Tooltip.Portal>
    </Tooltip.Root>
  )
}

/** A figure's name with its definition. No two figures share a name, so the name is enough to find it. */
export function FigureName({
  name,
  meaning = meaningOf(name),
}: {
  name: string
  meaning?: string | undefined
}) {
  if (!meaning) return name
  return (
    <Defined as={meaning}>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: keyboard users need the definition too */}
      <span tabIndex={0} className={classes(definedLook, 'cursor-help rounded-key')}>
        {name}
      </span>
    </Defined>
  )
}
