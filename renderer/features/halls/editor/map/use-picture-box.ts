import { useEffect, useState } from 'react'
import type { BoundingBox } from '#shared/halls/edits/geometry'
import type { HallPlan } from '#shared/halls/plan'

/** The background image's position on the plan. Its height is known once the browser has loaded the image. */
export function usePictureBox(picture: HallPlan['picture']): BoundingBox | undefined {
  const [proportion, setProportion] = useState<number>()
  const dataUrl = picture?.dataUrl
  useEffect(() => {
    if (!dataUrl) return
    const image = new Image()
    image.onload = () => setProportion(image.height / image.width)
    image.src = dataUrl
    return () => {
      image.onload = null
    }
  }, [dataUrl])
  if (!picture || proportion === undefined) return undefined
  const { x, y, width } = picture
  return { left: x, top: y, right: x + width, bottom: y + width * proportion }
}
