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

/** The built page's files, keyed by URL path: `/`, `/index.html` and `/assets/…`. */
export interface PageFiles {
  get(address: string): PageFile | undefined | Promise<PageFile | undefined>
  entries(): Iterable<[address: string, file: PageFile]>
}

/** The page has not been built. The message is meant for the person who started the application. */
export class PageMissing extends Error {
  override readonly name = 'PageMissing'
}

/**
 * Gives access to the page's files in `folder`. Only listed files are returned, so no path can escape the folder. A
 * request for an unknown path refreshes the list, because a new build has different file names.
 *
 * @throws PageMissing if the page has not been built
 */
export async function pageFiles(folder: string): Promise<PageFiles> {
  let files = await listed(folder)
  if (!files.has('/')) throw new PageMissing(`There is no page in ${folder}: build it with "npm run build".`)
  return {
    async get(address) {
      if (!files.has(address)) files = await listed(folder)
      return files.get(address)
    },
    entries: () => files,
  }
}

/** The same files, but with the kiosk's page in place of the staff page. */
export const forAudience = (files: PageFiles): PageFiles => ({
  entries: () => files.entries(),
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

/** Asset names contain a content hash, so assets can be cached. The page is never cached, because its URL contains a secret. */
function cacheFor(address: string): string {
  return address.startsWith('/assets/') ? 'public, max-age=31536000, immutable' : 'no-store'
}

async function filesUnder(folder: string): Promise<string[]> {
  const entries = await readdir(folder, { recursive: true, withFileTypes: true }).catch(() => [])
  return entries.filter(entry => entry.isFile()).map(entry => join(entry.parentPath, entry.name))
}
