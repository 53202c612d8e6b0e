import { sizeOf } from '#shared/halls/edits/arrange'
import { type BoundingBox, onPlan } from '#shared/halls/edits/geometry'
import { pictureId, selectionOf } from '#shared/halls/edits/selection'
import { pictureLength } from '#shared/halls/plan'
import { editorText } from '../../../../ui/text/later'
import type { Editor } from '../use-editor'

const fileBytesAtMost = 50_000_000
/** Candidate sizes for a stored image's longer side, in pixels. The image is saved with the plan after every edit. */
const sides = [1_800, 1_200, 800, 400]
/** The minimum width of a background image, in seat widths. */
const leastWidth = 36

export const thePicture = selectionOf([], [pictureId])

/**
 * Sets an image as the plan's background, or reports why that failed. `latest` returns the current editor after the file
 * has been read.
 */
export async function layUnder(latest: () => Editor, file: File): Promise<void> {
  const dataUrl = file.size > fileBytesAtMost ? undefined : await scaledDown(file).catch(() => undefined)
  const { plan, drawn, edit, say } = latest()
  if (!dataUrl) return say(editorText.notices.noPicture)
  edit({ ...plan, picture: { ...(plan.picture ?? placeUnder(drawn.plan.bounds)), dataUrl } }, thePicture)
}

function placeUnder(bounds: BoundingBox) {
  const width = onPlan(Math.max(leastWidth, sizeOf(bounds).width))
  return { x: onPlan((bounds.left + bounds.right - width) / 2), y: onPlan(bounds.top), width }
}

/** @throws if the browser cannot decode the file as an image */
async function scaledDown(file: File): Promise<string | undefined> {
  const image = await createImageBitmap(file)
  const canvas = document.createElement('canvas')
  for (const side of sides) {
    const scale = Math.min(1, side / Math.max(image.width, image.height))
    canvas.width = Math.max(1, image.width * scale)
    canvas.height = Math.max(1, image.height * scale)
    canvas.getContext('2d')?.drawImage(image, 0, 0, canvas.width, canvas.height)
    const dataUrl = canvas.toDataURL('image/webp', 0.7)
    if (dataUrl.length <= pictureLength / 2) return dataUrl
  }
  return undefined
}
