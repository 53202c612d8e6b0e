import type { Page } from '@playwright/test'

interface WatchedWindow {
  interactions: { from: number; longest: Map<number, number> }
}

/** One outlier is ignored per this many interactions, because a single hiccup is not representative of a long day. */
const oneIn = 50

/** Records every interaction from now on. */
export async function watchInteractions(page: Page): Promise<void> {
  await page.evaluate(() => {
    const longest = new Map<number, number>()
    const { interactionCount = 0 } = performance as { interactionCount?: number }
    Object.assign(globalThis, { interactions: { from: interactionCount, longest } })
    new PerformanceObserver(list => {
      for (const entry of list.getEntries() as { duration: number; interactionId?: number }[]) {
        const { interactionId = 0, duration } = entry
        if (interactionId > 0) longest.set(interactionId, Math.max(duration, longest.get(interactionId) ?? 0))
      }
    }).observe({ type: 'event', durationThreshold: 16 } as never)
  })
}

/**
 * Interaction to Next Paint: the longest time from a key or click to the next paint, ignoring outliers
 * (https://web.dev/articles/inp). The browser reports only times of 16 ms or more, in steps of 8 ms.
 */
export async function inpMsOf(page: Page): Promise<number> {
  const { count, slowMs } = await page.evaluate(() => {
    const { from, longest } = (globalThis as unknown as WatchedWindow).interactions
    const { interactionCount = 0 } = performance as { interactionCount?: number }
    return { count: interactionCount - from, slowMs: [...longest.values()] }
  })
  const longestFirst = [...slowMs].sort((a, b) => b - a)
  return longestFirst[Math.min(longestFirst.length - 1, Math.floor(count / oneIn))] ?? 0
}
