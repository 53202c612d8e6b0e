import type { Image, SKRSContext2D } from '@napi-rs/canvas'
import type { Picture } from '../../branding'
import { loadCanvas } from './canvas'
import type { Pen } from './pen'

/** Each logo is decoded once, so that a PDF embeds one copy for all its tickets. */
const images = new WeakMap<Picture, Promise<Image>>()

/** A ticket is valid without its logo, so a logo that cannot be read never stops it from being printed. */
export async function logoImage(read: (() => Promise<Picture | undefined>) | undefined) {
  try {
    const picture = await read?.()
    if (!picture) return undefined
    const image = images.get(picture) ?? loadCanvas('').then(({ loadImage }) => loadImage(picture.bytes))
    images.set(picture, image)
    return await image
  } catch {
    return undefined
  }
}

/** Draws the logo with its top right corner at this point. @returns the width that it takes, with a gap */
export function drawLogo({ sheet }: Pen, logo: Image | undefined, right: number, top: number): number {
  if (!logo) return 0
  const scale = Math.min(90 / logo.width, 44 / logo.height)
  const width = logo.width * scale
  // A PDF page can draw images, although the library's types do not say so.
  const page = sheet as SKRSContext2D
  page.drawImage(logo, right - width, top, width, logo.height * scale)
  return width + 12
}
