import type { TerminalClient } from '#shared/contract/index'
import type { PlaceSelection } from '#shared/selling/contract'
import { mayStillOpen } from '../../transport/failures'
import type { TillStore } from '../till-store'
import type { AwaitedPicture } from './when-shown'

/** Calls `act` as soon as the terminal's feed shows the basket. */
export type WhenHeld = (basketId: string, act: () => void) => AwaitedPicture

/**
 * Holds the picked places, for actions that need a basket.
 * @throws a `CallFailure`. The picks are kept, unless there is still a chance that the basket will open.
 */
export async function holdPicked(
  {
    till,
    selling,
    whenHeld,
  }: { till: TillStore; selling: Pick<TerminalClient['selling'], 'hold'>; whenHeld: WhenHeld },
  ids: { basketId: string; orderId: string },
  wanted: PlaceSelection[],
): Promise<void> {
  const picture = whenHeld(ids.basketId, () => till.setState({ picks: [] }))
  try {
    await selling.hold({ ...ids, wanted })
  } catch (failure) {
    picture.stop()
    // If the basket did not open, discard its id, unless there is still a chance that it will open.
    till.setState(mayStillOpen(failure) ? { picks: [] } : { basketId: undefined })
    throw failure
  }
  await picture.shown()
}
