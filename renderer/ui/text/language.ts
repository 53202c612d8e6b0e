import { completed } from '#shared/languages/compare'
import * as english from '#shared/languages/en/index'
import { type Catalogue, knownLanguage, type Language } from '#shared/languages/index'
import { pretended } from '#shared/languages/pretend'

/** This page's language and its words. `loadLanguage` sets both once, before any screen is loaded. */
export let language: Language = 'en'
export let catalogue: Catalogue = english

/** The tab remembers what it shows; the browser remembers what was chosen for this computer. */
const storageName = 'ticketcd.language'

const others = () =>
  import.meta.glob(['../../../shared/languages/*/index.ts', '!../../../shared/languages/en/*'])

export const catalogueOf = async (wanted: Language): Promise<Catalogue> =>
  completed<Catalogue>(english, await others()[`../../../shared/languages/${wanted}/index.ts`]?.())

/** `?language=de` in the address goes before every choice, and `?language=long` shows the pretend language. */
const forced = () => new URLSearchParams(location.search).get('language')

export const computerLanguage = (): Language =>
  [localStorage.getItem(storageName), ...navigator.languages].map(knownLanguage).find(Boolean) ?? 'en'

export async function loadLanguage(): Promise<void> {
  language = knownLanguage(forced() ?? sessionStorage.getItem(storageName)) ?? computerLanguage()
  catalogue = forced() === 'long' ? pretended(english) : await catalogueOf(language)
  document.documentElement.lang = language
}

/** Reloads the page in another language. Session and basket survive a reload. */
export function showIn(wanted: Language): void {
  sessionStorage.setItem(storageName, wanted)
  if (wanted !== language && !forced()) location.reload()
}

export function chooseForComputer(wanted: Language): void {
  localStorage.setItem(storageName, wanted)
  showIn(wanted)
}
