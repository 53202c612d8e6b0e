import type { FontFile } from './font-file'
import { cssFont, isOfOwnScript, isSimple, ownFamilies, unlikeFamilies } from './own-fonts'
import { fontsFor } from './system-fonts'
import { lettersOf } from './words'

/** The placeholder for a character that no font has. One of our bundled fonts includes it. */
const missingLetter = '◻'

/** Returns the font families needed to draw a text at a given weight, and the text with unsupported characters replaced. */
export type Fallback = (text: string, weight: number) => { families: string[]; shown: string }

const mostRemembered = 20_000

/**
 * The drawing library uses only the font families that it is given. For each character that our fonts lack, this finds a
 * system font in `fonts`. A font is opened only when it is needed.
 */
export function createFallback(
  { createCanvas, GlobalFonts }: CanvasLibrary,
  fonts: readonly FontFile[],
): Fallback {
  const probe = createCanvas(1, 1).getContext('2d')
  const widthOf = (letter: string, families: readonly string[]) => {
    probe.font = cssFont(400, 100, families)
    return probe.measureText(letter).width
  }
  // A missing character is drawn as the first family's box, so its width depends on which family comes first.
  const [one, other] = unlikeFamilies
  const isDrawn = (letter: string, families: readonly string[]) =>
    widthOf(letter, [one, other, ...families]) === widthOf(letter, [other, one, ...families])

  const opened = new Map<FontFile, string>()
  const familyOf = (font: FontFile) => {
    const family = opened.get(font) ?? `System ${fonts.indexOf(font)}`
    if (!opened.has(font)) GlobalFonts.registerFromPath(font.path, family)
    opened.set(font, family)
    return family
  }

  /** The extra font families needed to draw a character, or undefined if no font has it. */
  const find = (letter: string, weight: number): string[] | undefined => {
    if (isSimple(letter) || (isOfOwnScript(letter) && isDrawn(letter, ownFamilies))) return []
    const font = fontsFor(letter, weight, fonts).find(font => isDrawn(letter, [familyOf(font)]))
    return font && [familyOf(font)]
  }

  const found = new Map<string, string[] | undefined>()
  return (text, weight) => {
    if (isSimple(text)) return { families: ownFamilies, shown: text }
    if (found.size > mostRemembered) found.clear()
    const families = new Set(ownFamilies)
    const shown = lettersOf(text).map(letter => {
      // The system font scan may still be adding fonts.
      const key = `${fonts.length} ${weight} ${letter}`
      if (!found.has(key)) found.set(key, find(letter, weight))
      for (const family of found.get(key) ?? []) families.add(family)
      return found.get(key) ? letter : missingLetter
    })
    return { families: [...families], shown: shown.join('') }
  }
}

export type CanvasLibrary = typeof import('@napi-rs/canvas')
