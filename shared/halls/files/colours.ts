import { folded } from '../../base/folded'

/** The English and German words for each colour. */
const words = {
  red: 'red|pink|rot|rosa',
  orange: 'orange|brown|braun',
  yellow: 'yellow|gold|gelb',
  green: 'green|grun',
  blue: 'blue|turquoise|blau|turkis',
  purple: 'purple|violett?|lila',
  grey: 'gr[ae]y|black|silver|grau|schwarz',
  white: 'white|weiss',
}
export type ColourName = keyof typeof words

export const colourNamedBy = (text: string): ColourName | undefined =>
  (Object.keys(words) as ColourName[]).find(name =>
    new RegExp(`^(light |dark |hell|dunkel)?(${words[name]})$`).test(folded(text)),
  )

/** The hue, in degrees, at which each colour ends. */
const hues = [
  [15, 'red'],
  [40, 'orange'],
  [70, 'yellow'],
  [170, 'green'],
  [255, 'blue'],
  [325, 'purple'],
] as const

/** The everyday name of a colour such as `#FFD966`. A cell without a colour is white. */
export function nameOfColour(fill = '#ffffff'): ColourName | undefined {
  if (!/^#[\da-f]{6}$/i.test(fill)) return colourNamedBy(fill)
  const [r = 0, g = 0, b = 0] = [1, 3, 5].map(at => Number.parseInt(fill.slice(at, at + 2), 16))
  if (Math.max(r, g, b) - Math.min(r, g, b) < 16) return r > 245 ? 'white' : 'grey'
  const hue = ((Math.atan2(Math.sqrt(3) * (g - b), 2 * r - g - b) * 180) / Math.PI + 360) % 360
  return hues.find(([end]) => hue < end)?.[1] ?? 'red'
}
