import type { Locator } from '@playwright/test'

/** A screen has finished rendering when it has a heading, shows no spinner, and has not changed for this long. */
const quietMs = 600

/** Clicks the link, and returns the milliseconds until the frame that showed the screen's last change. */
export async function timeUntilDrawn(link: Locator): Promise<number> {
  const page = link.page()
  const watched = await page.getByRole('main').evaluateHandle(watch)
  await link.click()
  await page.waitForFunction(
    ([{ main, times }, quiet]) =>
      times.drawn > Math.max(times.clicked, times.changed) &&
      performance.now() - times.drawn > quiet &&
      main.querySelector('h1') &&
      !main.querySelector('.animate-turn'),
    [watched, quietMs] as const,
    { polling: 100, timeout: 60_000 },
  )
  return watched.evaluate(({ times, changes }) => {
    changes.disconnect()
    return times.drawn - times.clicked
  })
}

/** Runs in the page. */
function watch(main: Element) {
  const times = { clicked: Number.POSITIVE_INFINITY, changed: 0, drawn: 0 }
  addEventListener('click', ({ timeStamp }) => Object.assign(times, { clicked: timeStamp }), {
    capture: true,
    once: true,
  })
  const changes = new MutationObserver(() => {
    times.changed = performance.now()
    // A timer set during a frame fires after that frame's layout and paint.
    requestAnimationFrame(() => setTimeout(() => Object.assign(times, { drawn: performance.now() })))
  })
  changes.observe(main, { subtree: true, childList: true, characterData: true })
  return { main, times, changes }
}
