import { create } from 'zustand'
import { knownLanguage, type Language } from '#shared/base/language'
import { languageFor } from '#shared/base/venue-languages'
import type { ShopOutput } from '#shared/shop/contract'
import { loadWords } from '../words'
import { pause, shop } from './client'
import { kept } from './kept'
import { followVisit } from './visit'

type Venue = ShopOutput<'venue'>

/** Pages are shown once the venue and the text have loaded. With a `language` but no `venue`, the shop is unreachable. */
export const useShop = create<{ venue?: Venue | undefined; language?: Language }>(() => ({}))

export function useVenue(): Venue {
  const venue = useShop(state => state.venue)
  if (!venue) throw new Error('a page of the shop was shown before the venue had loaded')
  return venue
}

const chosenLanguage = kept('localStorage', 'language')

async function show(venue: Venue | undefined): Promise<void> {
  const language =
    [chosenLanguage.get(), ...navigator.languages].map(knownLanguage).find(Boolean) ??
    languageFor('tickets', venue?.languages)
  await loadWords(language, venue)
  document.documentElement.lang = language
  document.documentElement.style.setProperty('--house', venue?.accent || null)
  useShop.setState({ venue, language })
}

export function chooseLanguage(language: string): Promise<void> {
  chosenLanguage.set(language)
  return show(useShop.getState().venue)
}

export async function openShop(): Promise<void> {
  const dark = matchMedia('(prefers-color-scheme: dark)')
  dark.onchange = () => document.documentElement.setAttribute('data-theme', dark.matches ? 'dark' : 'light')
  dark.dispatchEvent(new Event('change'))
  const visit = followVisit()
  for (;;) {
    const [venue] = await Promise.all([shop.venue({}).catch(() => undefined), visit])
    await show(venue)
    if (venue) return
    await pause(4_000)
  }
}
