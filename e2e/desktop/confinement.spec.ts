import { existsSync } from 'node:fs'
import { stat } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import manifest from '../../package.json' with { type: 'json' }
import { shownDocument } from '../drivers/document-tab'
import { appOf, systemDialogs } from '../drivers/electron-main'
import { inMain, windowOf } from '../drivers/in-main'
import { expect, test } from '../fixtures'
import { onlyIn } from '../hosts'
import { openCounter } from '../pages/counter-page'

const preload = join(import.meta.dirname, '..', '..', 'out', 'preload', 'preload.cjs')

test(
  'the page can access only its own files and its till',
  onlyIn('desktop', 'these are Electron’s guards'),
  async ({ till, startTill }) => {
    const own = await startTill({ endpoints: till.endpoints })
    const counter = await openCounter(own)
    const { page } = counter
    const app = appOf(page)
    const dialogs = await systemDialogs(app)

    await test.step('it has no Node access and no unnecessary permissions', async () => {
      const has = await page.evaluate(async () => {
        const names = ['camera', 'geolocation', 'midi', 'clipboard-read', 'clipboard-write', 'notifications']
        const states = await Promise.all(names.map(name => navigator.permissions.query({ name } as never)))
        return {
          node: ['require', 'process'].filter(name => name in window),
          bridge: Object.keys(Reflect.get(window, 'ticketcd')),
          granted: names.filter((_, n) => states[n]?.state === 'granted'),
          reads: await navigator.clipboard.readText().then(
            () => true,
            () => false,
          ),
        }
      })
      expect(has).toEqual({
        node: [],
        bridge: ['requestPort', 'pageAsPdf', 'pickPath', 'showsAs'],
        granted: ['clipboard-write', 'notifications'],
        reads: false,
      })
    })

    await test.step('its protocol serves only the built page, with the security policy applied', async () => {
      const ask = (path: string, method = 'GET') =>
        inMain(
          app,
          async ({ net }, { path, method }) => {
            const { status, headers } = await net.fetch(`app://${path}`, { method })
            return `${status} ${headers.get('content-security-policy')}`
          },
          { path, method },
        )
      expect(await ask('box-office/index.html')).toMatch(/^200 default-src 'none'; script-src 'self'/)
      expect(await ask('box-office/index.html', 'POST')).toMatch(/^404/)
      for (const path of [
        'box-office/%2e%2e/main/main.js',
        'box-office/..%2fmain%2fmain.js',
        'other/index.html',
      ])
        expect(await ask(path), path).toMatch(/^404/)
    })

    await test.step('a page from another origin gets neither a port nor a PDF', async () => {
      const got = await inMain(
        app,
        async ({ WebContentsView }, preload) => {
          // The view must stay referenced until the end, because collecting it destroys its page.
          const view = new WebContentsView({ webPreferences: { preload, sandbox: true } })
          await view.webContents.loadURL('app://other/').catch(() => {})
          // The host responds in order, so a port would arrive before the response to the PDF request.
          const got = await view.webContents.executeJavaScript(`(async () => {
        let ports = 0
        addEventListener('message', () => ports++)
        ticketcd.requestPort()
        const pdf = await ticketcd.pageAsPdf()
        await new Promise(resolve => setTimeout(resolve, 100))
        return [ports, typeof pdf]
      })()`)
          view.webContents.close()
          return got
        },
        preload,
      )
      expect(got).toEqual([0, 'undefined'])
    })

    await test.step('the menu leaves F1 to F12 and Ctrl+Z to the counter, and the window has the application’s name', async () => {
      const { keys, name } = await inMain(app, ({ app, Menu }) => ({
        name: `${app.name} ${app.getVersion()}`,
        keys: Menu.getApplicationMenu()?.items.flatMap(({ submenu }) =>
          submenu?.items.map(item => item.accelerator),
        ),
      }))
      expect(name).toBe(`TickETCD Box Office ${manifest.version}`)
      expect(keys).toEqual(expect.arrayContaining(['CmdOrCtrl+N', 'CommandOrControl+C']))
      if (process.platform !== 'darwin') expect(keys?.join(' ')).not.toMatch(/F\d|\+Z/)
      expect(await (await windowOf(app, page))(window => window.getMinimumSize())).toEqual([960, 600])
    })

    await counter.openEvent('Night Freight')
    for (const key of ['F1', 'Enter']) await page.keyboard.press(key)
    await counter.orderNumber()
    const { path } = await shownDocument(page, () => page.keyboard.press('Alt+t'))

    await test.step('an internal link opens a window, and any other URL opens a dialog', async () => {
      const opened = app.waitForEvent('window', one => one.url().includes('box-office'))
      await page.getByRole('link', { name: 'Orders' }).click({ button: 'middle' })
      await expect(await opened).toHaveURL(/#\/orders$/)
      for (const leave of [
        'open("https://other.example/")',
        'location.assign("app://box-office.example/")',
      ]) {
        await page.evaluate(`void ${leave}`)
        await dialogs.answer(/^The box office cannot open external links\..*\.example\/$/, 'OK')
      }
      expect(await page.evaluate('location.origin')).toBe('app://box-office')
    })

    await test.step('a ticket file is readable only by this user, and is deleted when the application exits', async () => {
      if (process.platform !== 'win32') expect((await stat(dirname(path))).mode & 0o077).toBe(0)
      await own.stop()
      expect(existsSync(path)).toBe(false)
    })
  },
)

test(
  'the kiosk is allowed to keep its screen on, and does so',
  onlyIn('desktop', 'a headless browser has no screen'),
  async ({ startTill }) => {
    const page = await (await startTill({ nodes: 1, demo: true, isWindow: true })).openWindow()
    await page.addInitScript(() => {
      const request = navigator.wakeLock.request.bind(navigator.wakeLock)
      navigator.wakeLock.request = async type => Object.assign(window, { lock: await request(type) }).lock
    })
    await page.reload()
    await expect.poll(() => page.evaluate(() => Reflect.get(window, 'lock')?.released)).toBe(false)
  },
)
