import { AxeBuilder } from '@axe-core/playwright'
import { expect, type Page } from '@playwright/test'

/**
 * Expects the page to pass all axe rules, in both themes.
 *
 * The page has no frames, so axe runs in the page alone (its other mode opens a second page for each run). It reports
 * violations only, because describing the passes takes longer than finding the violations.
 */
export async function expectAccessible(page: Page): Promise<void> {
  for (const colorScheme of ['light', 'dark'] as const) {
    await page.emulateMedia({ colorScheme, reducedMotion: 'reduce' })
    // The page's script applies the theme a moment after the system's theme changes.
    await expect(page.locator('html')).toHaveAttribute('data-theme', colorScheme)
    await coloursArrived(page)
    const { violations } = await new AxeBuilder({ page })
      .setLegacyMode()
      .options({ resultTypes: ['violations'] })
      .analyze()
    expect(
      violations.map(({ id, nodes }) => ({ colorScheme, id, where: nodes.map(node => node.html) })),
    ).toEqual([])
  }
}

/** Waits for colour transitions (a theme change, a button being enabled): colours in between do not count. */
async function coloursArrived(page: Page): Promise<void> {
  await page.evaluate(async () => {
    const transitions = document.getAnimations().filter(animation => animation instanceof CSSTransition)
    await Promise.allSettled(transitions.map(({ finished }) => finished))
  })
}
