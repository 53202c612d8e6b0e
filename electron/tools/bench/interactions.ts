import type { Page } from '@playwright/test'

/** Response times for keys and clicks, each measured from the press to the next paint. */
export interface Interactions {
  count: number
  /** Durations of 16 ms or more. The browser does not report shorter ones, and rounds each to a multiple of 8 ms. */
  slowMs: readonly number[]
  /** Interaction to Next Paint: the longest duration, ignoring one outlier in every fifty (https://web.dev/articles/inp). */
  inpMs: number
}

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

export async function interactionsOf(page: Page): Promise<Interactions> {
  const { count, slowMs } = await page.evaluate(() => {
    const { from, longest } = (globalThis as unknown as WatchedWindow).interactions
    const { interactionCount = 0 } = performance as { interactionCount?: number }
    return { count: interactionCount - from, slowMs: [...longest.values()] }
  })
  const longestFirst = [...slowMs].sort((a, b) => b - a)
  const inpMs = longestFirst[Math.min(longestFirst.length - 1, Math.floor(count / oneIn))] ?? 0
  return { count, slowMs, inpMs }
}
