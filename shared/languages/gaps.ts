import type { Catalogue } from '.'
import { missingWords } from './compare'

/** Every word that one language has and another lacks, such as `de: appText.menu.signOut`. The build fails on any. */
export function gapsIn({ en, ...others }: Record<string, Partial<Catalogue>>): string[] {
  return Object.entries(others).flatMap(([language, own]) =>
    missingWords(en, own).map(path => `${language}: ${path}`),
  )
}
