import type { Catalogue } from '.'
import { missingWords } from './compare'

/** Every word that one language has and another lacks, such as `de: appText.menu.signOut`. The build fails on any. */
export function gapsIn({ en, ...others }: Record<string, Partial<Catalogue>>): string[] {
  const models = [en, ...Object.values(others).map(({ coreText }) => ({ coreText }))]
  return Object.entries(others).flatMap(([language, own]) =>
    [...new Set(models.flatMap(model => missingWords(model, own)))].map(path => `${language}: ${path}`),
  )
}
