import { createRequire } from 'node:module'
import type { GlobalFonts } from '@napi-rs/canvas'
import { readFile } from '../../../platform/os/file-system'

const resolve = createRequire(import.meta.url).resolve
const inter = ['latin', 'latin-ext', 'greek', 'greek-ext', 'cyrillic', 'cyrillic-ext', 'vietnamese']
/** Each font comes in parts, and each part is a family of its own. */
const parts = Object.entries({
  inter,
  'noto-sans-hebrew': ['hebrew'],
  'noto-sans-arabic': ['arabic'],
  'noto-emoji': Array.from({ length: 10 }, (_, n) => String(n)),
}).flatMap(([font, names]) => names.map(name => ({ font, family: `${font}-${name}` })))

/** The fonts that come with the application, in the order in which they are asked for a letter. */
export const ownFamilies = parts.map(({ family }) => family)

/** Two of them that share no letter, and draw boxes of different widths for a letter that they lack. */
export const unlikeFamilies = ['inter-greek-ext', 'noto-sans-hebrew-hebrew'] as const

export async function registerOwnFonts(fonts: typeof GlobalFonts): Promise<void> {
  for (const { font, family } of parts) {
    // Pass bytes, not paths: in a packaged application the fonts are in an archive that only Node can read.
    const bytes = await readFile(resolve(`@fontsource-variable/${font}/files/${family}-wght-normal.woff2`))
    fonts.register(bytes, family)
  }
}

/**
 * Whether our fonts draw each letter of a text with a shape of its own, so that a PDF's reader can tell the letter from
 * the shape: the letters of Western Europe, Greek and Russian, and common signs. Not `’`, which shares its shape with `ʼ`.
 */
export const isSimple = (text: string): boolean => /^[ -~¡-¬®-ÿŒœΑ-ΡΣ-ώЁА-яё–—‘‚“”„•…‹›€™−]*$/.test(text)

/** Whether our fonts have letters of this one's script. Asking them takes far longer. */
export const isOfOwnScript = (letter: string): boolean =>
  /^[\p{sc=Latin}\p{sc=Greek}\p{sc=Cyrillic}\p{sc=Hebrew}\p{sc=Arabic}\p{sc=Common}\p{sc=Inherited}]/u.test(
    letter,
  )

/** A value for a sheet's `font`. */
export const cssFont = (weight: number, size: number, families: readonly string[]): string =>
  `${weight} ${size}px ${families.map(family => `'${family}'`).join(', ')}`
