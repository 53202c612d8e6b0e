import { fileURLToPath } from 'node:url'
import { wholePath } from '#shared/base/paths'
import { Refusal } from '#shared/contract/refusals'
import { platform } from '.'

/** Windows' dialogs put invisible direction marks around a path that is copied from them. */
const directionMarks = /[\u202a-\u202e]/g
const quoted = /^(["'])(.*)\1$/

/**
 * The full path that somebody means by what they typed or pasted, with or without quotes.
 * @param stored the setting's present value, which stays valid even if it could not be entered today
 * @throws Refusal `BAD_PATH`
 */
export function readTypedPath(typed: string, stored?: string): string {
  if (typed === stored) return stored
  const path = typed.replace(directionMarks, '').trim().replace(quoted, '$2')
  const meaning = platform.paths.read(fromFileUrl(path) ?? path)
  if ('path' in meaning && wholePath.safeParse(meaning.path).success) return meaning.path
  const problem = 'problem' in meaning ? meaning.problem : 'unusable'
  throw new Refusal('BAD_PATH', { path, problem, system: platform.name })
}

/** Some file managers copy a folder as a `file:` address. */
function fromFileUrl(text: string): string | undefined {
  if (!/^file:\/\//i.test(text)) return undefined
  try {
    return fileURLToPath(text)
  } catch {
    return undefined
  }
}
