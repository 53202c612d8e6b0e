import { ink } from './pen'

/* Colours are written like `#1f4fd6`. Source: WCAG 2.2, relative luminance. */

const partsOf = (color: string) => [1, 3, 5].map(at => Number.parseInt(color.slice(at, at + 2), 16))

function luminanceOf(color: string): number {
  const [red = 0, green = 0, blue = 0] = partsOf(color)
    .map(part => part / 255)
    .map(part => (part <= 0.04045 ? part / 12.92 : ((part + 0.055) / 1.055) ** 2.4))
  return 0.2126 * red + 0.7152 * green + 0.0722 * blue
}

/** Black or white, whichever is easier to read on this colour. */
export const inkOn = (color: string): string => (luminanceOf(color) > 0.179 ? ink.strong : '#ffffff')

/** The colour, darkened until text in it has a contrast of 4.5 on white paper. */
export function readable(color: string): string {
  if (luminanceOf(color) <= 0.183) return color
  const darker = partsOf(color).map(part =>
    Math.floor(part * 0.9)
      .toString(16)
      .padStart(2, '0'),
  )
  return readable(`#${darker.join('')}`)
}
