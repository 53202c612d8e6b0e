/** `npm run gallery:record` records the data for the gallery's screens from a real till running the demo venue. */
import { readFile, writeFile } from 'node:fs/promises'
import { hostname } from 'node:os'
import { join } from 'node:path'
import { ensureBuilt } from '../../electron/tools/testing/built'
import { openWindow } from '../../electron/tools/testing/window'
import { record, recordedAt } from '../../renderer/gallery/recording'
import { launchBrowser, startBrowserTill } from '../drivers/browser-host'
import { temporaryDataDir } from '../drivers/till'
import { SignInPage } from '../pages/sign-in-page'

await ensureBuilt()
const { dataDir, remove } = await temporaryDataDir()
const browser = await launchBrowser()
const till = await startBrowserTill(browser, dataDir, { demo: true, now: recordedAt })
try {
  await new SignInPage(await till.openWindow()).ready()
  const { terminal } = await openWindow(JSON.parse(await readFile(join(dataDir, 'run.json'), 'utf8')).address)
  const { demoUsers } = await terminal.system.welcome()
  const { username = '', password = '' } = demoUsers.find(({ role }) => role === 'admin') ?? {}
  await terminal.session.signIn({ username, password })
  const json = JSON.stringify(await record(terminal))
  const anonymous = json.replaceAll(`"${hostname()}`, '"foyer').replaceAll(dataDir, '/srv/foyer')
  await writeFile(new URL('../../renderer/gallery/recorded.json', import.meta.url), `${anonymous}\n`)
} finally {
  await browser.close()
  await till.stop()
  await remove()
}
