import type { ReactNode } from 'react'
import type { MarkedKind } from './filter'

/** On the map, these seats have the colour of their price zone. */
const uncoloured = 'fill-surface stroke-ink-soft'
const seat = <rect x="2" y="2" width="10" height="10" rx="3" />

/** The plan's symbols, for a legend's 14 by 14 SVG. */
export const marks: Record<MarkedKind, ReactNode> = {
  wheelchair: (
    <g className={uncoloured}>
      <circle cx="7" cy="7" r="5.5" />
      <circle cx="7" cy="7" r="2.4" strokeWidth="1.4" />
    </g>
  ),
  companion: (
    <g className={uncoloured}>
      {seat}
      <circle cx="7" cy="7" r="1" className="fill-ink-soft" />
    </g>
  ),
  'restricted-view': (
    <g className={uncoloured}>
      {seat}
      <path d="M4.5 9.5l5-5" strokeWidth="1.4" />
    </g>
  ),
}
