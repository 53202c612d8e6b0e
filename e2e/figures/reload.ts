/** `npm run figures:reload` times how long an edit takes to appear under `npm run dev`, then restores the files. */
import { spawn } from 'node:child_process'
import { readFile, writeFile } from 'node:fs/promises'
import { loadavg } from 'node:os'
import { createInterface } from 'node:readline'
import { launchBrowser } from '../drivers/browser-host'
import { SignInPage } from '../pages/sign-in-page'

/** Each entry gives a file and the text before which a marker is inserted. */
const edits = [
  ['renderer/features/selling/event/event-head.tsx', '</h1>'],
  ['renderer/app/top-bar.tsx', '{commonText.product}'],
  ['shared/languages/en/selling/screen.ts', 'The basket is empty'],
] as const

const dev = spawn(process.execPath, ['resources/start/dev.mjs'], { stdio: ['ignore', 'pipe', 'inherit'] })
const address = new Promise<string>(resolve =>
  createInterface(dev.stdout).on(
    'line',
    line => line.includes('?token=') && resolve(line.slice(line.indexOf('http'))),
  ),
)
const browser = await launchBrowser()
try {
  const page = await browser.newPage({ locale: 'en-GB' })
  await page.goto(await address)
  await new SignInPage(page).signInAs('cashier')
  for (const [file, place] of edits) {
    const source = await readFile(file, 'utf8')
    const times: number[] = []
    try {
      for (let n = 0; n < 5; n++) {
        await page.waitForTimeout(1_500)
        const saved = performance.now()
        await writeFile(file, source.replace(place, `mark${n}${place}`))
        await page.waitForFunction(mark => document.body?.textContent?.includes(mark), `mark${n}`)
        times.push(Math.round(performance.now() - saved))
      }
    } finally {
      await writeFile(file, source)
    }
    process.stdout.write(`${file}: ${times.join(', ')} ms, load ${loadavg()[0]?.toFixed(2)}\n`)
  }
} finally {
  await browser.close()
  dev.kill()
}
