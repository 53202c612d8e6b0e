import { localAt } from '#shared/base/local-time'
import type { Event } from '#shared/events/event'
import type { Scheduled } from '#shared/events/make-events'
import { useTimeZone } from '../../../stores/terminal'
import { CheckBox } from '../../../ui/check-box'
import { Chip } from '../../../ui/chip'
import { productionText } from '../../../ui/text/later'
import { DateGrid, withKeys } from './date-grid'
import { pricedBy, type Reach, type sharedChanges } from './reach'

const text = productionText.reach
const scopes = ['none', 'later', 'all', 'chosen'] as const

interface ReachFieldsProps {
  event: Event
  /** The other upcoming performances. */
  others: readonly Scheduled[]
  /** The ids of the performances that lack one of the tickets being added in the form. */
  lacking: readonly string[]
  changes: ReturnType<typeof sharedChanges>
  reach: Reach
  onReach(reach: Reach): void
}

/** Asks which other performances of the production should get the new text and prices. */
export function ReachFields({ event, others, lacking, changes, reach, onReach }: ReachFieldsProps) {
  const timeZone = useTimeZone()
  const priced = pricedBy(reach, event, others)
  const dates = () =>
    [event, ...others]
      .sort((a, b) => Date.parse(a.start) - Date.parse(b.start))
      .map(({ eventId: key, start }) => ({
        key,
        local: localAt(Date.parse(start), timeZone),
        isChosen: key === event.eventId || priced.includes(key),
        fixed: key === event.eventId ? text.scopes.none : undefined,
      }))
  return (
    <>
      {changes.hasTexts && (
        <CheckBox
          label={text.words(others.length)}
          checked={reach.words}
          onChecked={words => onReach({ ...reach, words })}
        />
      )}
      {lacking.length > 0 && (
        <CheckBox
          label={text.gaps(lacking.length)}
          checked={reach.gaps}
          onChecked={gaps => onReach({ ...reach, gaps })}
        />
      )}
      {changes.hasPrices && (
        <>
          <fieldset className="flex flex-wrap items-center gap-1.5">
            <legend className="float-left mr-1 text-label">{text.prices}</legend>
            {scopes.map(prices => (
              <Chip
                key={prices}
                pressed={reach.prices === prices}
                onClick={() => onReach({ ...reach, prices, chosen: priced })}
              >
                {text.scopes[prices]}
              </Chip>
            ))}
            <p className="ml-1 text-ink-soft">{text.priced(priced.length + 1)}</p>
          </fieldset>
          {reach.prices === 'chosen' && (
            <div className="-m-1 max-h-[30vh] max-w-190 overflow-y-auto p-1">
              <DateGrid
                label={text.prices}
                dates={dates()}
                onChosen={(keys, isChosen) =>
                  onReach({ ...reach, chosen: withKeys(reach.chosen, keys, isChosen) })
                }
              />
            </div>
          )}
        </>
      )}
    </>
  )
}
