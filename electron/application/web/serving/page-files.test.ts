import { mkdir, mkdtemp, rm, symlink, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { PageMissing, pageFiles } from './page-files'

let folder: string
beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'ticketcd-page-'))
})
afterEach(() => rm(folder, { recursive: true, force: true }))

describe('the page’s files', () => {
  it('are found by URL path, with the headers that a browser needs', async () => {
    await mkdir(join(folder, 'assets'))
    await writeFile(join(folder, 'index.html'), '<!doctype html>')
    await writeFile(join(folder, 'assets', 'index-Bx1.js'), 'void 0')
    const files = await pageFiles(folder)
    expect(await files.get('/index.html')).toBe(await files.get('/'))
    expect(await files.get('/')).toMatchObject({
      contentType: 'text/html; charset=utf-8',
      cacheControl: 'no-store',
    })
    expect(await files.get('/assets/index-Bx1.js')).toMatchObject({
      contentType: 'text/javascript; charset=utf-8',
      cacheControl: 'public, max-age=31536000, immutable',
    })
    expect(String(await (await files.get('/'))?.read())).toBe('<!doctype html>')
  })

  it('come from the new build once it has replaced the old one', async () => {
    await mkdir(join(folder, 'assets'))
    await writeFile(join(folder, 'index.html'), 'old')
    const files = await pageFiles(folder)
    await rm(join(folder, 'index.html'))
    expect(await files.get('/assets/index-Cy2.js')).toBeUndefined()
    await writeFile(join(folder, 'assets', 'index-Cy2.js'), 'void 1')
    await writeFile(join(folder, 'index.html'), 'new')
    expect(String(await (await files.get('/'))?.read())).toBe('new')
    expect(String(await (await files.get('/assets/index-Cy2.js'))?.read())).toBe('void 1')
  })

  it('exclude source maps and links to other locations', async () => {
    await writeFile(join(folder, 'index.html'), '')
    await writeFile(join(folder, 'index.js.map'), '{}')
    await symlink('/etc/hostname', join(folder, 'hostname.json'))
    const files = await pageFiles(folder)
    for (const address of ['/index.js.map', '/hostname.json', '/../index.html'])
      expect(await files.get(address)).toBeUndefined()
  })

  it.each(['', 'nothing-here'])('prompt for a build when they are missing (%j)', async missing => {
    await expect(pageFiles(join(folder, missing))).rejects.toThrow(PageMissing)
    await expect(pageFiles(join(folder, missing))).rejects.toThrow(/build it with "npm run build"\.$/)
  })
})
