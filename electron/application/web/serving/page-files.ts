import { readdir } from 'node:fs/promises'
import { extname, join, relative, sep } from 'node:path'
import { audiencePage } from '#shared/audience/audience'
import { readFile } from '../../../platform/os/file-system'

const CONTENT_TYPES: Readonly<Record<string, string>> = {
  '.css': 'text/css; charset=utf-8',
  '.html': 'text/html; charset=utf-8',
  '.ico': 'image/x-icon',
  '.js': 'text/javascript; charset=utf-8',
  '.json': 'application/json',
  '.png': 'image/png',
  '.svg': 'image/svg+xml',
  '.webp': 'image/webp',
  '.woff2': 'font/woff2',
}

/** One file of the built page. */
export interface PageFile {
  contentType: string
  cacheControl: string
  read(): Promise<Buffer>
}

/** The built page, by the path of its address: `/` and `/index.html`, `/assets/…`. */
export interface PageFiles {
  get(address: string): PageFile | undefined | Promise<PageFile | undefined>
}

/** The page was not built; the message is a sentence for the person who started the application. */
export class PageMissing extends Error {
  override readonly name = 'PageMissing'
}

/**
 * Gives access to the page's files in `folder`. Only listed files are returned, so no path can lead out of the folder.
 * An unknown path refreshes the list, because a new build has other file names.
 *
 * @throws PageMissing when the page is not built yet
 */
export async function pageFiles(folder: string): Promise<PageFiles> {
  let files = await listed(folder)
  if (!files.has('/')) throw new PageMissing(`There is no page in ${folder}: build it with "npm run build".`)
  return {
    async get(address) {
      if (!files.has(address)) files = await listed(folder)
      return files.get(address)
    },
  }
}

/** The same files for the audience, who get their own page in place of the staff's. */
export const forAudience = (files: PageFiles): PageFiles => ({
  get: address => files.get(address === '/' || address === '/index.html' ? `/${audiencePage}` : address),
})

async function listed(folder: string): Promise<ReadonlyMap<string, PageFile>> {
  const files = new Map<string, PageFile>()
  for (const path of await filesUnder(folder)) {
    const address = `/${relative(folder, path).split(sep).join('/')}`
    const contentType = CONTENT_TYPES[extname(path)]
    if (contentType)
      files.set(address, { contentType, cacheControl: cacheFor(address), read: () => readFile(path) })
  }
  const index = files.get('/index.html')
  return index ? files.set('/', index) : files
}

/** Assets are named by their content, so they can be cached. The page is never cached: its address holds a secret. */
function cacheFor(address: string): string {
  return address.startsWith('/assets/') ? 'public, max-age=31536000, immutable' : 'no-store'
}

async function filesUnder(folder: string): Promise<string[]> {
  const entries = await readdir(folder, { recursive: true, withFileTypes: true }).catch(() => [])
  return entries.filter(entry => entry.isFile()).map(entry => join(entry.parentPath, entry.name))
}
