import type { CardDay } from '../../cards/card-terminal'
import type { DocumentSection, DocumentTexts } from './model'
import { fact, section, writerOf } from './writer'

/** Each card terminal's end of day, with the till's total next to the terminal's. */
export const cardDaySections = (days: readonly CardDay[], words: DocumentTexts): DocumentSection[] =>
  days.flatMap(({ terminalId, deviceId, at, currency, tillMinor, totalMinor, count }, n) => {
    const { text, format, time, amount, total } = writerOf(words, currency)
    return section(text.cardMachine(terminalId) + (days.length > 1 ? ` (${n + 1})` : ''), [
      ...fact(text.cardDay.device, deviceId),
      ...fact(text.cardDay.at, time(at)),
      ...fact(text.cardDay.count, count === undefined ? undefined : format.count(count)),
      amount(text.cardDay.till, tillMinor),
      ...(totalMinor === undefined
        ? []
        : [
            amount(text.cardDay.total, totalMinor),
            total(text.difference(totalMinor - tillMinor), totalMinor - tillMinor),
          ]),
    ])
  })
