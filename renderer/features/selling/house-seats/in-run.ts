import type { InRun } from '#shared/holds/contract'
import { timeZoneNow } from '../../../stores/terminal'
import { shortDay, timeOfDay } from '../../../ui/dates'
import { failureSentence } from '../../../ui/text/failures'
import { laterText } from '../../../ui/text/later'

const text = laterText.holdsText

/** Says what a step on `count` places did in the rest of the run, or why it stopped. */
export async function toldOfRun(
  step: Promise<InRun>,
  count: number,
): Promise<{ next: string; isWhole: boolean }> {
  try {
    const { dates } = await step
    const zone = timeZoneNow()
    const short = dates
      .filter(date => date.count < count)
      .map(date => text.onDate(date.count, `${shortDay(date.start, zone)} ${timeOfDay(date.start, zone)}`))
    const whole = dates.length - short.length
    const said = [
      (whole > 0 || dates.length === 0) && text.inRun(whole),
      short.length > 0 && text.butOnly(short),
    ]
    return { next: said.filter(Boolean).join(' '), isWhole: short.length === 0 }
  } catch (failure) {
    return { next: `${text.runStopped} ${failureSentence(failure).what}`, isWhole: false }
  }
}
