import type { Figure, Setting } from '../../electron/tools/bench/harness'
import { percentile } from '../../electron/tools/bench/statistics'
import type { CounterPage } from '../pages/counter-page'
import { atCounter, emptyBasket, open } from './at-counter'

const baskets = 70
const ticketsInBasket = 3
/** The pace of a fast typist. */
const betweenKeysMs = 120

/** The milliseconds from a key press to the first frame that shows its ticket at all, and to the first that has it confirmed. */
interface Press {
  shownMs: number
  confirmedMs: number
}

/**
 * Presses `F1` at the counter in Electron, and measures how long each ticket takes to appear. A seat is confirmed in the
 * basket and on the seating plan by the same update. Release 0.11.0 has no pending seats, so its two moments coincide.
 */
export function measurePriceKey({ checkout, say }: Setting): Promise<Figure[]> {
  return atCounter(checkout, async counter => {
    const pressAt = async (event: string, unit: string) => {
      say(`${baskets * ticketsInBasket} presses at ${event}`)
      await open(counter, event)
      return pressMany(counter, unit)
    }
    const seats = await pressAt('The Salt Road', 'seat')
    const standing = await pressAt('Glasshouse Riot', 'ticket')
    return [
      ...figuresOf(
        'visible feedback',
        seats.map(({ shownMs }) => shownMs),
      ),
      ...figuresOf(
        'the confirmed seat',
        seats.map(({ confirmedMs }) => confirmedMs),
      ),
      ...figuresOf(
        'a standing place',
        standing.map(({ confirmedMs }) => confirmedMs),
      ),
    ]
  })
}

const figuresOf = (moment: string, ms: number[]): Figure[] => [
  { what: `from a price key to ${moment}: p95`, seen: percentile(ms, 0.95), unit: 'ms' },
  { what: `… to ${moment}: p50`, seen: percentile(ms, 0.5), unit: 'ms' },
]

async function pressMany(counter: CounterPage, unit: string): Promise<Press[]> {
  const { page, basket } = counter
  const presses: Press[] = []
  for (let round = 0; round < baskets; round++) {
    for (let count = 1; count <= ticketsInBasket; count++) {
      const confirmed = `${count} ${unit}`
      const watches = [
        await basket.evaluateHandle(watchNextKey, [confirmed, 'Finding a seat']),
        await basket.evaluateHandle(watchNextKey, [confirmed]),
      ]
      await page.keyboard.press('F1')
      const [shownMs = Number.NaN, confirmedMs = Number.NaN] = await Promise.all(
        watches.map(watch => watch.evaluate(({ drawnMs }) => drawnMs)),
      )
      presses.push({ shownMs, confirmedMs })
      await page.waitForTimeout(betweenKeysMs)
    }
    await emptyBasket(counter)
  }
  return presses
}

/** Runs in the page. Measures the time from the next key press to the first frame in which the basket shows one of `texts`. */
function watchNextKey(basket: Element, texts: string[]): { drawnMs: Promise<number> } {
  const pressed = new Promise<number>(resolve =>
    addEventListener('keydown', ({ timeStamp }) => resolve(timeStamp), { capture: true, once: true }),
  )
  const drawn = new Promise<number>((resolve, reject) => {
    setTimeout(
      () => reject(new Error(`The basket did not say "${texts[0]}", but: ${basket.textContent}`)),
      30_000,
    )
    new MutationObserver((_, observer) => {
      if (!texts.some(text => basket.textContent?.includes(text))) return
      observer.disconnect()
      // This task runs after the frame's layout and paint. Unlike a timer, it does not queue behind the terminal's messages.
      requestAnimationFrame(() =>
        scheduler.postTask(() => resolve(performance.now()), { priority: 'user-blocking' }),
      )
    }).observe(basket, { subtree: true, childList: true, characterData: true })
  })
  return { drawnMs: Promise.all([pressed, drawn]).then(([from, until]) => until - from) }
}
