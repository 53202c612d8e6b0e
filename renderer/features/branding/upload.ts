import { checkedPixels, uploadLimits } from '#shared/branding/picture-file'
import { Refusal } from '#shared/contract/refusals'
import { bytesOf } from '../../ui/use-brought-file'

/** Enough for any camera. */
const limits = { bytes: 60_000_000, pixels: 110_000_000 }
/** A little wider than the largest stored picture. */
const startingWidth = 1_600

/**
 * A chosen file in Base64, shrunk if the till would not accept it.
 * @param type a logo needs PNG to keep its transparency
 * @throws Refusal `PICTURE_UNUSABLE`
 */
export async function uploadOf(file: File, type: 'image/jpeg' | 'image/png'): Promise<string> {
  if (file.size > limits.bytes) throw new Refusal('PICTURE_UNUSABLE', { why: 'too-large' })
  const pixels = checkedPixels(await bytesOf(file), limits.pixels)
  const fits = file.size <= uploadLimits.bytes && pixels <= uploadLimits.pixels
  const bytes = await bytesOf(fits ? file : await shrunk(file, type))
  return btoa(Array.from(bytes, byte => String.fromCharCode(byte)).join(''))
}

async function shrunk(file: File, type: string): Promise<Blob> {
  const image = await createImageBitmap(file).catch(() => {
    throw new Refusal('PICTURE_UNUSABLE', { why: 'damaged' })
  })
  const mostScale = Math.sqrt(uploadLimits.pixels / 2 / (image.width * image.height))
  for (let scale = Math.min(1, startingWidth / image.width, mostScale); ; scale *= 0.75) {
    const canvas = new OffscreenCanvas(Math.ceil(image.width * scale), Math.ceil(image.height * scale))
    const sheet = canvas.getContext('2d') as OffscreenCanvasRenderingContext2D
    sheet.fillStyle = type === 'image/jpeg' ? 'white' : 'transparent'
    sheet.fillRect(0, 0, canvas.width, canvas.height)
    sheet.imageSmoothingQuality = 'high'
    sheet.drawImage(image, 0, 0, canvas.width, canvas.height)
    const blob = await canvas.convertToBlob({ type, quality: 0.92 })
    if (blob.size <= uploadLimits.bytes) return blob
  }
}
