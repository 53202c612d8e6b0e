import type { PageFiles } from '../serving/page-files'
import { type Reusable, reusable } from './respond'

const folder = '/shop/'
const pagePath = `${folder}shop.html`
export const immutable = 'public, max-age=31536000, immutable'

/**
 * Reads the shop's own files, once, so that no request ever touches the disk.
 * @returns the page's HTML, which is undefined if it has not been built, and the other files by URL path
 */
export async function readShopFiles(files: PageFiles | undefined) {
  let html: string | undefined
  const assets = new Map<string, Reusable>()
  for (const [path, { contentType, read }] of files?.entries() ?? []) {
    if (path === pagePath) html = String(await read())
    else if (path.startsWith(`${folder}assets/`))
      assets.set(path, reusable({ 'content-type': contentType, 'cache-control': immutable }, await read(), 9))
  }
  return { html, assets }
}
