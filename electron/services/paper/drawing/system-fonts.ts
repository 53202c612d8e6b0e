import { readdir } from 'node:fs/promises'
import { homedir } from 'node:os'
import { basename, join } from 'node:path'
import { platform } from '../../../platform/os'
import { type FontFile, mayHave, readFontFile } from './font-file'

/** The system and user font folders. */
export const fontFolders = (): string[] =>
  platform.locations.fontFolders({ environment: process.env, home: homedir })

/** The fonts in these folders. Reads one file at a time, so that the journal's writes never queue behind them. */
export async function* fontsIn(folders: readonly string[]): AsyncGenerator<FontFile> {
  for (const folder of folders) {
    const names = await readdir(folder, { recursive: true }).catch(() => [])
    // The macOS LastResort font claims to cover every character, but only draws boxes.
    for (const name of names.filter(name => /(?<!LastResort)\.(ttf|otf|ttc|otc)$/i.test(name)).sort()) {
      const font = await readFontFile(join(folder, name))
      if (font) yield font
    }
  }
}

/** The fonts that may have `letter`, ordered by similarity to ours at this weight. */
export function fontsFor(letter: string, weight: number, fonts: readonly FontFile[]): FontFile[] {
  const codePoints = Array.from(letter.replace(/\p{DI}/gu, ''), part => part.codePointAt(0) ?? 0)
  return fonts
    .filter(font => codePoints.every(codePoint => mayHave(font, codePoint)))
    .sort((one, other) => unlikeness(one, weight) - unlikeness(other, weight))
}

/** The file names of the standard fonts that Linux, Windows and macOS provide for the world's scripts. */
const plainFonts = /^(NotoSans|segoeui|msyh|YuGoth|malgun|Nirmala|Leela|ebrima|Hiragino|AppleSDGothic)/i
const unlikeFonts = /serif|mono|condensed|narrow|unifont/i

function unlikeness({ path, weight, isSlanted }: FontFile, wanted: number): number {
  const name = basename(path)
  const style = isSlanted || unlikeFonts.test(name) ? 2 : plainFonts.test(name) ? 0 : 1
  return style * 1_000 + Math.abs((weight ?? wanted) - wanted)
}
