import { AxeBuilder } from '@axe-core/playwright'
import { expect, type Page } from '@playwright/test'
import { soaking } from '../../electron/tools/testing/seed'

/** The rules that depend on colour, which is the only thing a theme changes. */
const colourRules = ['color-contrast', 'link-in-text-block']

/**
 * Expects the page to pass all axe rules. Also checks the dark theme for main screens, and for every screen in the soak
 * test.
 *
 * The page has no frames, so axe runs in the page itself (its other mode opens a second page for each run). Only
 * violations are reported, because describing the passed rules takes longer than finding the violations.
 */
export async function expectAccessible(page: Page, { isMain = false } = {}): Promise<void> {
  const inBothThemes = isMain || soaking
  for (const colorScheme of inBothThemes ? (['light', 'dark'] as const) : (['light'] as const)) {
    await page.emulateMedia({ colorScheme, reducedMotion: 'reduce' })
    // The page's script applies the theme a moment after the system's theme changes.
    await expect(page.locator('html')).toHaveAttribute('data-theme', colorScheme)
    await coloursArrived(page)
    const axe = (await axeIn(page)).setLegacyMode().options({ resultTypes: ['violations'] })
    const { violations } = await (colorScheme === 'light' ? axe : axe.withRules(colourRules)).analyze()
    expect(
      violations.map(({ id, nodes }) => ({ colorScheme, id, where: nodes.map(node => node.html) })),
    ).toEqual([])
  }
}

/** Injects the axe script only if it is missing, because compiling its megabyte of code takes longer than a check. */
async function axeIn(page: Page): Promise<AxeBuilder> {
  const isThere = await page.evaluate(() => 'axe' in window)
  return new AxeBuilder({ page, ...(isThere && { axeSource: ';' }) })
}

/** Waits for transitions to finish (such as a theme change), so that intermediate colours are not checked. */
async function coloursArrived(page: Page): Promise<void> {
  await page.evaluate(async () => {
    const transitions = document.getAnimations().filter(animation => animation instanceof CSSTransition)
    await Promise.allSettled(transitions.map(({ finished }) => finished))
  })
}
