import { expect, type Page, type ViewportSize } from '@playwright/test'
import { catalogues } from '#shared/languages/all'
import { pretended } from '#shared/languages/pretend'
import { untranslated } from '../../electron/tools/testing/english-words'
import { soaking } from '../../electron/tools/testing/seed'
import { sizes } from '../../renderer/gallery/state'
import { expectAccessible } from '../drivers/accessible'
import { textsOf } from '../drivers/page-texts'
import { inSoak, journey } from '../hosts'
import { cutOff } from './cut-off'
import { doubledKeys } from './doubled-keys'
import { test } from './gallery'
import { states } from './states'

/** These browsers render identical screenshots. Other versions and systems may render text differently. */
const drawnBy = ['linux 156']

/** Every change to a screenshot adds 130 kB to the repository, so only the main states have one. */
const inBothThemes = [
  'counter/full',
  'counter/change',
  'counter/no-quorum',
  'order/full',
  'reports/overview',
  'health/no-quorum',
]
const pictured = [
  ...inBothThemes,
  'counter/tender',
  'counter/hold-ending',
  'counter/failing',
  'counter/long-names',
  'counter/right-to-left',
  'orders/full',
  'drawer/count',
  'reports/by-event',
  'event/full',
  'plan/full',
  'move/full',
  'setup/failing',
  'sign-in/full',
  'first-start/empty',
  'backups/failing',
  'tills/update',
  'computers/full',
  'repair/take-over',
]

const smallSizes = sizes.filter(({ width }) => width <= 1280)

async function expectFits(page: Page, windowSizes: readonly ViewportSize[]): Promise<void> {
  for (const size of windowSizes) {
    await page.setViewportSize(size)
    await expect.poll(async () => (await cutOff(page)).spilled, `at ${size.width}`).toEqual([])
  }
}

for (const { name, capability, shows } of states.filter(({ name }) => pictured.includes(name))) {
  test(`${name} looks as it was approved`, { tag: [journey.tag, `@of-${capability}`] }, async ({
    gallery: { page, open, errors },
  }) => {
    await open(name, 'en', shows(catalogues.en))
    expect(errors()).toEqual([])
    const here = `${process.platform} ${page.context().browser()?.version().split('.')[0]}`
    test.skip(
      !drawnBy.includes(here),
      `the pictures are those of Chromium on ${drawnBy.join(' and ')}, and this is ${here}`,
    )
    const isMain = inBothThemes.includes(name)
    for (const colorScheme of isMain ? (['light', 'dark'] as const) : (['light'] as const)) {
      await page.emulateMedia({ colorScheme })
      // Parts of a screen load lazily. A comparison retries until they appear, but a new screenshot is taken only once.
      if (test.info().config.updateSnapshots !== 'missing') await page.waitForTimeout(700)
      await expect(() =>
        expect(page).toHaveScreenshot(`${name.replace('/', '-')}-${colorScheme}.png`),
      ).toPass({ timeout: 45_000 })
    }
    await expectFits(page, smallSizes)
  })
}

const screenOf = (name: string) => name.split('/')[0]

for (const { name, shows } of states) {
  // A screen's states share most of their components, so the long tests open only its first state and its main states.
  const isFirst = states.find(other => screenOf(other.name) === screenOf(name))?.name === name
  const standsForOthers = isFirst || pictured.includes(name)
  const withAxe = soaking || pictured.includes(name)
  test(
    `${name} is whole in German, and fits${withAxe ? ' and passes axe' : ''}`,
    standsForOthers ? {} : inSoak,
    async ({ gallery: { page, open, errors } }) => {
      await open(name, 'de', shows(catalogues.de))
      if (withAxe) await expectAccessible(page, { isMain: inBothThemes.includes(name) })
      expect(await doubledKeys(page)).toEqual([])
      await expectFits(page, withAxe ? sizes : smallSizes)
      expect(untranslated(await textsOf(page))).toEqual([])
      // Some English labels are longer than their translations.
      if (soaking) {
        await open(name, 'en', shows(catalogues.en))
        await expectFits(page, smallSizes)
      }
      expect(errors()).toEqual([])
    },
  )
}

test('the checks detect English text and conflicting shortcuts, and the pseudo-locale reveals truncated text', async ({
  gallery: { page, open },
}) => {
  await open('counter/empty', 'en', catalogues.en.counterText.emptyBasket)
  expect(untranslated(await textsOf(page))).toContain('the, basket, is, empty in: The basket is empty')
  await page.evaluate(() =>
    document.body.insertAdjacentHTML(
      'beforeend',
      '<button>A <kbd>Alt J</kbd></button><button>B <kbd>Alt J</kbd></button>',
    ),
  )
  expect(await doubledKeys(page)).toEqual([['A Alt J', 'B Alt J']])
  await open('setup/empty', 'long', pretended(catalogues.en).setupText.intro)
  await page.setViewportSize({ width: 960, height: 600 })
  expect((await cutOff(page)).shortened).toContain(pretended(catalogues.en).setupText.intro)
})
