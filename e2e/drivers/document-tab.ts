import { readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { type ElectronApplication, expect, type Page } from '@playwright/test'
import { desktopOf } from './desktop'
import { inMain } from './in-main'
import { fileAt, type SavedFile, savedFile, testFolder } from './saved-file'

/** Expects `act` to open a document, either in a new tab or (on the desktop) in the system's viewer. */
export async function expectDocumentTab(page: Page, act: () => Promise<unknown>): Promise<void> {
  if (desktopOf(page)) return void (await shownDocument(page, act))
  let downloaded: string | undefined
  // A browser without a PDF viewer downloads the document instead.
  page.once('download', download => (downloaded = download.url()))
  const [tab] = await Promise.all([page.waitForEvent('popup'), act()])
  await expect.poll(() => downloaded ?? tab.url()).toMatch(/^blob:/)
  await tab.close()
}

/**
 * Returns the PDF that `act` opens. In a browser, this blocks the new tab so that the page downloads the document under
 * its file name.
 */
export async function shownDocument(page: Page, act: () => Promise<unknown>): Promise<SavedFile> {
  const app = desktopOf(page)
  const document = await (app ? handedToSystem(app, act).then(fileAt) : withoutTab(page, act))
  expect(document.bytes.toString('latin1', 0, 5)).toBe('%PDF-')
  return document
}

async function withoutTab(page: Page, act: () => Promise<unknown>): Promise<SavedFile> {
  await page.evaluate(() => {
    const own = window.open
    window.open = () => {
      window.open = own
      return null
    }
  })
  return savedFile(page, act)
}

/** Replaces the system's opener with a stub. @returns the path, or on Linux also the URL, that it was given */
export async function handedToSystem(app: ElectronApplication, act: () => Promise<unknown>): Promise<string> {
  const folder = await testFolder('viewer-')
  const note = join(folder, 'xdg-open.path')
  await writeFile(join(folder, 'xdg-open'), '#!/bin/sh\nprintf %s "$1" > "$0.path"\n', { mode: 0o755 })
  await inMain(
    app,
    ({ shell }, { folder, note }) => {
      if (process.platform === 'linux') process.env.PATH = `${folder}:${process.env.PATH}`
      else
        shell.openPath = path =>
          process
            .getBuiltinModule('node:fs/promises')
            .writeFile(note, path)
            .then(() => '')
    },
    { folder, note },
  )
  await act()
  const noted = () => readFile(note, 'utf8').catch(() => '')
  await expect.poll(noted, 'a document for the viewer').not.toBe('')
  return noted()
}
