import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest'
import { barFont } from '../../../tools/testing/bar-font'
import { type Font, loadCanvas } from './canvas'
import { outlineOf } from './outline'
import { createPen } from './pen'

/** Private-use characters, so that no installed font has them. */
const [withBold, withoutBold, inNoFont] = ['\u{10ff01}', '\uf7a3', '\u{10ff02}']
let folder: string

/** The number of black dots when `text` is drawn at size 100. */
async function inkOf(text: string, weight: Font['weight'] = 400): Promise<number> {
  const sheet = (await loadCanvas()).createCanvas(600, 200).getContext('2d')
  createPen(sheet).line(text, 10, 150, 580, { size: 100, weight })
  return sheet.getImageData(0, 0, 600, 200).data.filter((value, n) => n % 4 === 3 && value > 127).length
}

describe.runIf(process.platform === 'linux')(
  'a character that our fonts lack (in Linux’s font folders)',
  () => {
    beforeAll(async () => {
      folder = await mkdtemp(join(tmpdir(), 'box-office-fonts-'))
      vi.stubEnv('XDG_DATA_HOME', folder)
      const fonts = join(folder, 'fonts', 'some')
      await mkdir(join(fonts, 'folder.ttf'), { recursive: true })
      const files = {
        'Bar-Bold.ttf': barFont(withBold, 700),
        'Bar-Regular.TTF': barFont(withBold, 400),
        'Bar-Light.ttf': barFont(withBold, 200),
        'NotoSansBar.ttf': barFont(withoutBold, 400),
        'A-empty.ttf': '',
        'A-rubbish.otf': 'no font '.repeat(1_000),
        'A-cut-off.ttf': barFont(withBold, 400).subarray(0, 270),
      }
      for (const [name, bytes] of Object.entries(files)) await writeFile(join(fonts, name), bytes)
      await loadCanvas()
    })
    afterAll(() => rm(folder, { recursive: true, force: true }))

    it('comes from the system font with the nearest weight, whatever else is in the font folders', async () => {
      expect([await inkOf(withBold), await inkOf(withBold, 800)]).toEqual([4_000, 7_000])
    })

    it('gets synthetic bold if its font has no bold face', async () => {
      expect(await inkOf(withoutBold)).toBe(4_000)
      expect(await inkOf(withoutBold, 700)).toBeGreaterThan(4_200)
    })

    it('shares a line with characters from other fonts', async () => {
      expect(await inkOf(`H${withBold}${withoutBold}`)).toBeCloseTo((await inkOf('H')) + 8_000, -3)
    })

    it('is an empty box if no font has it', async () => {
      expect(await inkOf(`a${inNoFont}`)).toBe(await inkOf('a◻'))
      expect(await inkOf('◻')).toBeLessThan(2_000)
    })

    it('is written to a PDF as an outline, wherever it is in the line', () => {
      const shapes = outlineOf(withBold.repeat(40), { size: 10 })
      expect(shapes).toContain('0.00 -10.00 l\n4.00 -10.00 l')
      expect(shapes).toContain('390.00 -10.00 l\n394.00 -10.00 l')
    })

    it('opens only the fonts that it needs', async () => {
      const { GlobalFonts } = await loadCanvas()
      const opened = GlobalFonts.families
        .map(({ family }) => family)
        .filter(name => !/^(inter|noto)/i.test(name))
      expect(opened.length).toBeLessThanOrEqual(4)
    })
  },
)
