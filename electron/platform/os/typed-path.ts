import { fileURLToPath } from 'node:url'
import { wholePath } from '#shared/base/paths'
import { Refusal } from '#shared/contract/refusals'
import { platform } from '.'

/** Paths copied from Windows dialogs are wrapped in invisible direction marks. */
const directionMarks = /[\u202a-\u202e]/g
const quoted = /^(["'])(.*)\1$/

/**
 * Resolves a typed or pasted path, with or without quotes, to a full path.
 * @param stored the setting's current value, which stays valid even if it would now be rejected as input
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

/** Some file managers copy a folder as a `file:` URL. */
function fromFileUrl(text: string): string | undefined {
  if (!/^file:\/\//i.test(text)) return undefined
  try {
    return fileURLToPath(text)
  } catch {
    return undefined
  }
}
