import { knownLanguage, type Language } from '#shared/base/language'
import type { Message } from '#shared/base/message'
import { completed } from '#shared/languages/compare'
import * as english from '#shared/languages/en/first'
import type { Catalogue } from '#shared/languages/index'
import { pretended } from '#shared/languages/pretend'
import { wordedIn } from '#shared/languages/wording'

/** This page's language and its words. The staff's page sets both once, before any screen is loaded. */
export let language: Language = 'en'
export let catalogue: Pick<Catalogue, keyof typeof english> = english
/** All words of this page's language, unless that is English. */
let translation: unknown

/** The tab remembers what it shows; the browser remembers what was chosen for this computer. */
const storageName = 'ticketcd.language'

const others = () =>
  import.meta.glob(['../../../shared/languages/*/index.ts', '!../../../shared/languages/en/*'])

const translationInto = (wanted: Language) => others()[`../../../shared/languages/${wanted}/index.ts`]?.()

/** All words of any language, for a screen that loads when it is opened. */
export const catalogueOf = async (wanted: Language): Promise<Catalogue> =>
  completed<Catalogue>(
    { ...english, ...(await import('#shared/languages/en/later')) },
    await translationInto(wanted),
  )

/** These groups of English words, in this page's language. */
export const inPageLanguage = <Group extends keyof Catalogue>(words: Pick<Catalogue, Group>) =>
  forced() === 'long' ? pretended(words) : completed(words, translation)

/** What the core says, in this page's language. Messages of etcd and of the system stay as they are. */
export const worded = (message: Message): string => wordedIn(translation as Catalogue | undefined, message)

/** `?language=de` in the address goes before every choice, and `?language=long` shows the pretend language. */
const forced = () => new URLSearchParams(globalThis.location?.search).get('language')

export const computerLanguage = (): Language =>
  [localStorage.getItem(storageName), ...navigator.languages].map(knownLanguage).find(Boolean) ?? 'en'

export const loadLanguage = (): Promise<void> =>
  speak(knownLanguage(forced() ?? sessionStorage.getItem(storageName)) ?? computerLanguage())

/** Changes `language` and `catalogue`. Words that a module has taken out of the catalogue stay as they are. */
export async function speak(wanted: Language): Promise<void> {
  translation = await translationInto(wanted)
  language = wanted
  catalogue = inPageLanguage<keyof typeof english>(english)
  document.documentElement.lang = language
}

/** Reloads the page in another language. Session and basket survive a reload. */
export function showIn(wanted: Language): void {
  sessionStorage.setItem(storageName, wanted)
  // Whoever has just signed in may be about to open another screen, and the reload must lead there.
  if (wanted !== language && !forced()) setTimeout(() => location.reload())
}

export function chooseForComputer(wanted: Language): void {
  localStorage.setItem(storageName, wanted)
  showIn(wanted)
}
