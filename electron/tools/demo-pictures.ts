/** `npm run pictures:demo` renders the demo's drawings in advance, because doing so at each start would take seconds. */
import { readdir, readFile, writeFile } from 'node:fs/promises'
import { join, parse } from 'node:path'
import { canvasLibrary } from '../platform/canvas-library'
import { encodeLogo, encodePicture } from '../services/branding/encode'

const folder = join(import.meta.dirname, '../../resources/demo/pictures')
/** Flat colours need less than a photograph. */
const quality = 50

const { loadImage } = await canvasLibrary()
const drawing = async (name: string) => loadImage(await readFile(join(folder, `${name}.svg`)))
const productions = []
for (const { name: id, ext } of (await readdir(folder)).sort().map(file => parse(file))) {
  if (ext !== '.svg' || id === 'logo') continue
  const { large, small } = await encodePicture(await drawing(id), quality)
  productions.push({ id, large: large.bytes.toString('base64'), small: small.bytes.toString('base64') })
}
const logo = (await encodeLogo(await drawing('logo'))).bytes.toString('base64')
await writeFile(join(folder, 'rendered.json'), `${JSON.stringify({ logo, productions }, null, 1)}\n`)
