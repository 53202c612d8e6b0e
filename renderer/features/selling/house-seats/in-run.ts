import type { InRun } from '#shared/house-seats/contract'
import { placesInWords } from '../../../sale/rules/row-seats'
import { timeZoneNow } from '../../../stores/terminal'
import { shortDay, timeOfDay } from '../../../ui/dates'
import { failureSentence } from '../../../ui/text/failures'
import { laterText } from '../../../ui/text/later'

const text = laterText.houseSeatsText
const seatsNamed = 12

/**
 * Reports the result of applying a step to the rest of the run, or why the step stopped.
 * @param count the number of places affected in the current performance
 */
export async function toldOfRun(
  step: Promise<InRun>,
  count: number,
  whyMissing: keyof typeof text.missing,
): Promise<{ next: string; isWhole: boolean }> {
  try {
    const { dates } = await step
    const zone = timeZoneNow()
    const when = (start: string) => `${shortDay(start, zone)} ${timeOfDay(start, zone)}`
    const others = dates.filter(date => date.count !== count || date.missing?.length || date.left)
    const same = dates.length - others.length
    const said = others.map(({ start, count: reached, missing = [], left, isOver }) => {
      if (isOver) return text.overOnDate(when(start))
      if (reached === 0 && missing.length === 0 && !left) return text.noneOnDate(when(start))
      const without = missing.length > 0 ? placesInWords(missing.slice(0, seatsNamed), missing.length) : ''
      return [
        text.onDate(reached, when(start)),
        without && text.missing[whyMissing](without),
        left && text.stillHeld(left),
      ]
        .filter(Boolean)
        .join(' ')
    })
    if (same > 0 || dates.length === 0) said.unshift(text.inRun(same))
    const isWhole = others.every(date => date.count >= count && !date.missing?.length && !date.left)
    return { next: said.join(' '), isWhole }
  } catch (failure) {
    return { next: `${text.runStopped} ${failureSentence(failure).what}`, isWhole: false }
  }
}
