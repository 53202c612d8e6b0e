import { Refusal } from '../contract/refusals'

/** What a till accepts. A page's message ends at 1 MiB, so the page shrinks anything larger first. */
export const uploadLimits = { bytes: 720_000, pixels: 8_000_000 }

/**
 * Reads the number of pixels from a file's header, because a tiny file can need gigabytes of memory when it is decoded.
 * @throws Refusal `PICTURE_UNUSABLE` unless the file is a JPEG or PNG with at most `mostPixels`
 */
export function checkedPixels(file: Uint8Array, mostPixels: number): number {
  const view = new DataView(file.buffer, file.byteOffset, file.byteLength)
  const begins = (...bytes: number[]) => bytes.every((byte, at) => file[at] === byte)
  const pixelsOf = begins(0x89, 0x50, 0x4e, 0x47) ? pngPixels : begins(0xff, 0xd8) && jpegPixels
  if (!pixelsOf) throw new Refusal('PICTURE_UNUSABLE', { why: 'wrong-type' })
  const pixels = pixelsOf(view)
  if (!pixels) throw new Refusal('PICTURE_UNUSABLE', { why: 'damaged' })
  if (pixels > mostPixels) throw new Refusal('PICTURE_UNUSABLE', { why: 'too-large' })
  return pixels
}

const headerChunk = 0x49484452

const pngPixels = (file: DataView) =>
  file.byteLength >= 24 && file.getUint32(12) === headerChunk ? file.getUint32(16) * file.getUint32(20) : 0

/** The size is in the frame header, whose marker is one of C0 to CF other than C4, C8 and CC (ITU T.81, table B.1). */
function jpegPixels(file: DataView): number {
  for (let at = 2; at + 9 <= file.byteLength && file.getUint8(at) === 0xff; ) {
    const marker = file.getUint8(at + 1)
    if (marker >> 4 === 0xc && ![0xc4, 0xc8, 0xcc].includes(marker))
      return file.getUint16(at + 5) * file.getUint16(at + 7)
    // These markers have no length. A decoder would step over them, and could then find another frame header.
    if (marker < 0xc0 || (marker >= 0xd0 && marker <= 0xda)) return 0
    at += marker === 0xff ? 1 : 2 + file.getUint16(at + 2)
  }
  return 0
}
