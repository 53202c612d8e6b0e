import type { Image } from '@napi-rs/canvas'
import { checkedPixels, uploadLimits } from '#shared/branding/picture-file'
import { Refusal } from '#shared/contract/refusals'
import { canvasLibrary } from '../../platform/canvas-library'
import type { Picture } from './read-picture'

/* Every picture is drawn afresh, so that nothing but its pixels is stored: no location, and no hidden payload. */

const sizes = {
  /** The size that link previews use. */
  large: { width: 1200, height: 630, mostBytes: 200_000 },
  small: { width: 600, height: 315, mostBytes: 40_000 },
  logo: { width: 600, height: 240, mostBytes: 60_000 },
}

/** Applies the file's EXIF orientation. @throws Refusal `PICTURE_UNUSABLE` */
export async function decoded(file: Buffer): Promise<Image> {
  checkedPixels(file, uploadLimits.pixels)
  const { loadImage } = await canvasLibrary()
  return loadImage(file).catch((cause: unknown) => {
    throw new Refusal('PICTURE_UNUSABLE', { why: 'damaged' }, { cause })
  })
}

/** Draws the image in the middle of a new canvas. */
async function drawn(image: Image, width: number, height: number, scale: number, ground = 'transparent') {
  const canvas = (await canvasLibrary()).createCanvas(width, height)
  const sheet = canvas.getContext('2d')
  const [wide, high] = [image.width * scale, image.height * scale]
  sheet.fillStyle = ground
  sheet.fillRect(0, 0, width, height)
  sheet.imageSmoothingQuality = 'high'
  sheet.drawImage(image, (width - wide) / 2, (height - high) / 2, wide, high)
  return canvas
}

/** A production's picture and its thumbnail, cropped to fill their frame. @throws Refusal `PICTURE_UNUSABLE` */
export async function encodePicture(image: Image, bestQuality = 85) {
  async function fitted({ width, height, mostBytes }: typeof sizes.large): Promise<Picture> {
    const scale = Math.max(width / image.width, height / image.height)
    const canvas = await drawn(image, width, height, scale, '#ffffff')
    for (let quality = bestQuality; quality > 0; quality -= 10) {
      const bytes = await canvas.encode('jpeg', quality)
      if (bytes.length <= mostBytes) return { type: 'image/jpeg', bytes }
    }
    throw new Refusal('PICTURE_UNUSABLE', { why: 'too-large' })
  }
  return { large: await fitted(sizes.large), small: await fitted(sizes.small) }
}

/** A logo keeps its shape and its transparency, and shrinks until it fits. */
export async function encodeLogo(image: Image): Promise<Picture> {
  const { width, height, mostBytes } = sizes.logo
  for (let scale = Math.min(1, width / image.width, height / image.height); ; scale *= 0.8) {
    const scaled = (side: number) => Math.max(1, Math.round(side * scale))
    const bytes = await (await drawn(image, scaled(image.width), scaled(image.height), scale)).encode('png')
    if (bytes.length <= mostBytes) return { type: 'image/png', bytes }
  }
}
