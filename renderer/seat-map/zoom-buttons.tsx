import { Maximize, Minus, Plus } from 'lucide-react'
import type { ReactNode } from 'react'
import { classes } from '../ui/classes'
import { zoomText } from '../ui/text'

export interface ZoomActs {
  zoomIn(): void
  zoomOut(): void
  showAll(): void
}

const icon = { size: 16, strokeWidth: 2, 'aria-hidden': true } as const

/** Whether the buttons are stacked in the map's corner or side by side in their own row. */
export type ZoomPlace = 'corner' | 'row'

const places: Record<ZoomPlace, string> = {
  corner: 'absolute right-3 bottom-3 z-1 grid divide-y divide-line border border-line-strong bg-surface',
  row: 'flex',
}

/** Zoom buttons, for users without a mouse wheel. The keys are + − and Z. */
export function ZoomButtons({
  acts,
  isHome,
  place = 'corner',
}: {
  acts: ZoomActs
  isHome: boolean
  place?: ZoomPlace
}) {
  return (
    <div className={classes('overflow-hidden rounded-control', places[place])}>
      <ZoomButton name={zoomText.in} onClick={acts.zoomIn}>
        <Plus {...icon} />
      </ZoomButton>
      <ZoomButton name={zoomText.out} onClick={acts.zoomOut} isOff={isHome}>
        <Minus {...icon} />
      </ZoomButton>
      <ZoomButton name={zoomText.wholeHouse} onClick={acts.showAll} isOff={isHome}>
        <Maximize {...icon} />
      </ZoomButton>
    </div>
  )
}

function ZoomButton(props: { name: string; onClick: () => void; isOff?: boolean; children: ReactNode }) {
  const { name, onClick, isOff = false, children } = props
  return (
    <button
      type="button"
      aria-label={name}
      title={name}
      aria-disabled={isOff}
      onClick={() => !isOff && onClick()}
      className="grid size-9 any-pointer-coarse:size-11 place-items-center text-ink-soft -outline-offset-2 hover:bg-hover aria-disabled:text-ink-off aria-disabled:hover:bg-surface"
    >
      {children}
    </button>
  )
}
