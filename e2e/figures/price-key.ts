import type { Figure, Setting } from '../../electron/tools/bench/harness'
import { percentile } from '../../electron/tools/bench/statistics'
import type { CounterPage } from '../pages/counter-page'
import { atCounter, emptyBasket, open } from './at-counter'

const baskets = 70
const ticketsInBasket = 3
/** The pace of a fast typist. */
const betweenKeysMs = 120

/** Presses `F1` at the counter in Electron, and measures how long each ticket takes to appear in the basket. */
export function measurePriceKey({ checkout, say }: Setting): Promise<Figure[]> {
  return atCounter(checkout, async counter => {
    const figures: Figure[] = []
    for (const [kind, event, unit] of [
      ['a seat, chosen and held', 'The Salt Road', 'seat'],
      ['a standing place', 'Glasshouse Riot', 'ticket'],
    ] as const) {
      say(`${baskets * ticketsInBasket} presses at ${event}`)
      await open(counter, event)
      const ms = await pressMany(counter, unit)
      figures.push(
        {
          what: `from a price key to ${kind}, on the screen: p95`,
          seen: percentile(ms, 0.95),
          unit: 'ms',
        },
        { what: `… to ${kind}: p50`, seen: percentile(ms, 0.5), unit: 'ms' },
      )
    }
    return figures
  })
}

async function pressMany(counter: CounterPage, unit: string): Promise<number[]> {
  const { page } = counter
  const ms: number[] = []
  for (let basket = 0; basket < baskets; basket++) {
    for (let count = 1; count <= ticketsInBasket; count++) {
      const watched = await counter.basket.evaluateHandle(watchNextKey, `${count} ${unit}`)
      await page.keyboard.press('F1')
      ms.push(await watched.evaluate(({ drawnMs }) => drawnMs))
      await page.waitForTimeout(betweenKeysMs)
    }
    await emptyBasket(counter)
  }
  return ms
}

/** Runs in the page. Measures the time from the next key press to the first frame in which the basket shows `words`. */
function watchNextKey(basket: Element, words: string): { drawnMs: Promise<number> } {
  const pressed = new Promise<number>(resolve =>
    addEventListener('keydown', ({ timeStamp }) => resolve(timeStamp), { capture: true, once: true }),
  )
  const drawn = new Promise<number>((resolve, reject) => {
    setTimeout(
      () => reject(new Error(`The basket did not say "${words}", but: ${basket.textContent}`)),
      30_000,
    )
    new MutationObserver((_, observer) => {
      if (!basket.textContent?.includes(words)) return
      observer.disconnect()
      // A timer set during a frame fires after that frame's layout and paint.
      requestAnimationFrame(() => setTimeout(() => resolve(performance.now())))
    }).observe(basket, { subtree: true, childList: true, characterData: true })
  })
  return { drawnMs: Promise.all([pressed, drawn]).then(([from, until]) => until - from) }
}
