/** `npm run pictures:manual` captures each screenshot in the manual from the gallery state of the same name. */
import { readdirSync, readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { catalogues } from '#shared/languages/all'
import { openGallery } from './gallery'
import { states } from './states'

const docs = join(import.meta.dirname, '..', '..', 'docs')
const manual = readdirSync(docs, { recursive: true, encoding: 'utf8' })
  .filter(name => name.endsWith('.md'))
  .map(name => readFileSync(join(docs, name), 'utf8'))
  .join('')

/** The subject of these screenshots is below the fold. */
const scrolled = new Set(['printer/receipt-printer'])

const { page, open, close } = await openGallery()
rmSync(join(docs, 'pictures'), { recursive: true, force: true })
for (const { name, shows } of states) {
  const picture = `pictures/${name.replace('/', '-')}.png`
  if (!manual.includes(picture)) continue
  await open(name, 'en', shows(catalogues.en))
  // Parts of a screen load lazily.
  await page.waitForTimeout(1_000)
  if (scrolled.has(name))
    await page
      .getByText(shows(catalogues.en))
      .evaluate(subject => subject.scrollIntoView({ block: 'center' }))
  await page.screenshot({ path: join(docs, picture), animations: 'disabled' })
  process.stdout.write(`docs/${picture}\n`)
}
await close()
