import type { Page } from '@playwright/test'

/** Finds Alt shortcuts that are assigned to two different buttons at once, and returns each with the buttons' labels. */
export const doubledKeys = (page: Page): Promise<string[][]> =>
  page.evaluate(() => {
    const meanings = new Map<string, Set<string>>()
    const front = document.querySelector('[role$=dialog]') ?? document
    for (const cap of front.querySelectorAll('button:enabled kbd')) {
      const key = cap.textContent ?? ''
      if (!/^(Alt|⌥) /.test(key) || !cap.checkVisibility({ visibilityProperty: true })) continue
      meanings.set(
        key,
        (meanings.get(key) ?? new Set<string>()).add(cap.closest('button')?.textContent ?? ''),
      )
    }
    return [...meanings.values()].filter(({ size }) => size > 1).map(words => [...words])
  })
