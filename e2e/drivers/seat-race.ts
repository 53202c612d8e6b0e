import type { CounterPage } from '../pages/counter-page'
import type { brokenLine } from './broken-line'

/**
 * Clicks the same seat in two windows that show the same row. The loser's request is delayed until the winner has the
 * seat. The delay must be short, because a request that misses the write deadline has an unknown outcome.
 */
export async function raceForSeat(
  line: Awaited<ReturnType<typeof brokenLine>>,
  winner: CounterPage,
  loser: CounterPage,
  seat: number,
): Promise<void> {
  const at = { winner: await winner.middleOf(String(seat)), loser: await loser.middleOf(String(seat)) }
  line.proxy.stall('requests')
  await loser.page.mouse.click(at.loser.x, at.loser.y)
  await winner.page.mouse.click(at.winner.x, at.winner.y)
  await winner.basket.getByText(`, seat ${seat}`).first().waitFor()
  await line.proxy.resume()
}
