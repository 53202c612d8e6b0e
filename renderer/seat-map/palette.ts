import { holdColours } from '#shared/house-seats/rules'

/** The map's colours, read from the current theme's design tokens. */
export interface Palette {
  surface: string
  ground: string
  line: string
  ink: string
  inkStrong: string
  inkFaint: string
  accent: string
  danger: string
  stage: string
  aisle: string
  door: { fill: string; line: string }
  standing: { fill: string; line: string }
  font: string
  zones: readonly { fill: string; line: string; on: string }[]
  ours: { fill: string; ring: string; on: string }
  other: { fill: string; ring: string }
  block: { fill: string; line: string }
  /** Keyed by colour name. */
  holds: Record<string, string>
  sold: string
}

/** The zone colours. They are reused if there are more zones than colours. */
const zoneNames = ['a', 'b', 'c', 'd', 'e', 'f', 'g', 'h'] as const
export const zoneColourCount = zoneNames.length

export function readPalette(element: Element): Palette {
  const style = getComputedStyle(element)
  const color = (name: string) => style.getPropertyValue(`--color-${name}`).trim()
  return {
    surface: color('surface'),
    ground: color('ground'),
    line: color('line-strong'),
    ink: color('ink-soft'),
    inkStrong: color('ink'),
    inkFaint: color('ink-faint'),
    accent: color('accent-fill'),
    danger: color('danger'),
    stage: color('hover'),
    aisle: color('line'),
    door: { fill: color('ok-soft'), line: color('ok-fill') },
    standing: { fill: color('accent-soft'), line: color('line-control') },
    font: style.fontFamily,
    zones: zoneNames.map(zone => ({
      fill: color(`zone-${zone}`),
      line: color(`zone-${zone}-line`),
      on: color(`on-zone-${zone}`),
    })),
    ours: { fill: color('seat-ours'), ring: color('seat-ours-ring'), on: color('on-seat-ours') },
    other: { fill: color('seat-other'), ring: color('seat-other-ring') },
    block: { fill: color('seat-block'), line: color('seat-block-line') },
    holds: Object.fromEntries(holdColours.map(name => [name, color(`hold-${name}`)])),
    sold: color('seat-sold'),
  }
}

/** The colour index for the offer at position `order` on the screen. Seats without an offer need no colour. */
export function zoneColour(order: number): number {
  return Math.max(0, order) % zoneNames.length
}
