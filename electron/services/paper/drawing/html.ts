import type { SvgCanvas } from '@napi-rs/canvas'
import { createSvgCanvas } from './canvas'
import type { PdfPages } from './pages'
import { createPen } from './pen'

/**
 * Renders pages as HTML for Chromium to print. Text is drawn as outlines, so the printer driver needs no fonts and no
 * user text ends up in the markup. Pages too large for the paper are scaled down. Load the fonts for the text first.
 */
export async function htmlOf({ title, width, height, draw }: PdfPages): Promise<string> {
  const canvases: SvgCanvas[] = []
  await draw(() => {
    const canvas = createSvgCanvas(Math.ceil(width), Math.ceil(height))
    canvases.push(canvas)
    return createPen(canvas.getContext('2d'))
  })
  const head = `<svg viewBox="0 0 ${width} ${height}" preserveAspectRatio="xMidYMin">`
  const style = `body { margin: 0 }
    svg { display: block; margin: 0 auto; width: min(100%, ${width}pt); height: min(100vh - 1px, ${height}pt) }
    svg + svg { break-before: page }`
  const pages = canvases.map(canvas => String(canvas.getContent()).replace(/^.*?<svg[^>]*>/s, head))
  const name = title.replace(/[<&]/g, ' ')
  return `<!doctype html><title>${name}</title><style>${style}</style>${pages.join('')}`
}
