import { useMemo } from 'react'
import { catalogue } from '../../../ui/text/language'
import { useWindow } from '../state/visit'
import { money, named, placesLeft, text } from '../words'
import type { SeatingWords } from './seating'

export function useSeatingWords(currency: string): SeatingWords {
  const language = useWindow(state => state.language)
  // biome-ignore lint/correctness/useExhaustiveDependencies: the catalogue changes with the language
  return useMemo(
    () => ({
      named,
      placesLeft,
      planText: catalogue.planText,
      zoomText: catalogue.zoomText,
      seats: text.seats,
      kinds: catalogue.counterText.seatKind,
      money: minor => money(minor, currency),
    }),
    [language, currency],
  )
}
