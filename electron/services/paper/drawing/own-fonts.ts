import { createRequire } from 'node:module'
import type { GlobalFonts } from '@napi-rs/canvas'
import { readFile } from '../../../platform/os/file-system'

const resolve = createRequire(import.meta.url).resolve
const inter = ['latin', 'latin-ext', 'greek', 'greek-ext', 'cyrillic', 'cyrillic-ext', 'vietnamese']
/** Each font is split into subsets, and each subset is a separate family. */
const parts = Object.entries({
  inter,
  'noto-sans-hebrew': ['hebrew'],
  'noto-sans-arabic': ['arabic'],
  'noto-emoji': Array.from({ length: 10 }, (_, n) => String(n)),
}).flatMap(([font, names]) => names.map(name => ({ font, family: `${font}-${name}` })))

/** The bundled fonts, in fallback order. */
export const ownFamilies = parts.map(({ family }) => family)

/** Two bundled families that have no characters in common, and whose missing-glyph boxes differ in width. */
export const unlikeFamilies = ['inter-greek-ext', 'noto-sans-hebrew-hebrew'] as const

export async function registerOwnFonts(fonts: typeof GlobalFonts): Promise<void> {
  for (const { font, family } of parts) {
    // Pass bytes, not paths: in a packaged application the fonts are in an archive that only Node can read.
    const bytes = await readFile(resolve(`@fontsource-variable/${font}/files/${family}-wght-normal.woff2`))
    fonts.register(bytes, family)
  }
}

/**
 * Whether our fonts have a distinct glyph for every character of a text, so that a PDF reader can map glyphs back to
 * characters. This covers Western European, Greek and Russian letters and common symbols, but not `’`, which shares a
 * glyph with `ʼ`.
 */
export const isSimple = (text: string): boolean => /^[ -~¡-¬®-ÿŒœΑ-ΡΣ-ώЁА-яё–—‘‚“”„•…‹›€™−]*$/.test(text)

/** Whether our fonts cover this character's script. Querying the fonts is much slower. */
export const isOfOwnScript = (letter: string): boolean =>
  /^[\p{sc=Latin}\p{sc=Greek}\p{sc=Cyrillic}\p{sc=Hebrew}\p{sc=Arabic}\p{sc=Common}\p{sc=Inherited}]/u.test(
    letter,
  )

/** A value for a sheet's `font`. */
export const cssFont = (weight: number, size: number, families: readonly string[]): string =>
  `${weight} ${size}px ${families.map(family => `'${family}'`).join(', ')}`
