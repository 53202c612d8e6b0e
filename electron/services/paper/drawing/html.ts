import type { SvgCanvas } from '@napi-rs/canvas'
import { createSvgCanvas } from './canvas'
import type { PdfPages } from './pages'
import { createPen } from './pen'

/**
 * Pages as a document for Chromium to print. Its letters are shapes, so a printer's driver needs no font, and nobody's
 * text stands in its markup. A page that the printer's paper has no room for shrinks. Load the fonts for its words first.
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
