import { readFileSync } from 'node:fs'
import { gunzipSync } from 'node:zlib'
import { expect, it } from 'vitest'
import { catalogues } from '#shared/languages/all'

/**
 * The strings that 0.11.0 wrote into exports and stored records, and the few UI strings that are also exported or parsed,
 * such as seat labels. If this test fails, restore the string and give the screen its own text. New strings may be added.
 */
const released = JSON.parse(
  gunzipSync(readFileSync(new URL('released/0.11.0.words.json.gz', import.meta.url))).toString(),
)

/** The current strings at the paths listed in `pinned`. Parameterised strings get the arguments used when they were pinned. */
function wordsAt(pinned: unknown, words: unknown): unknown {
  if (typeof words === 'function') return words(1, 2, 3)
  if (typeof pinned !== 'object' || Array.isArray(pinned)) return words
  const entries = Object.entries(pinned ?? {})
  return Object.fromEntries(entries.map(([key, own]) => [key, wordsAt(own, Object(words)[key])]))
}

it.each(['en', 'de'] as const)('preserves every machine-read string from 0.11.0 in %s', language => {
  expect(wordsAt(released[language], catalogues[language])).toEqual(released[language])
})
