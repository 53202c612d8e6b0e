import type { Catalogue } from '.'
import { missingWords } from './compare'

/** Lists the strings that are missing from a language, such as `de: appText.menu.signOut`. Any gap fails the build. */
export function gapsIn({ en, ...others }: Record<string, Partial<Catalogue>>): string[] {
  return Object.entries(others).flatMap(([language, own]) =>
    missingWords(en, own).map(path => `${language}: ${path}`),
  )
}
