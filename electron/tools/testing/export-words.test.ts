import { readFileSync } from 'node:fs'
import { gunzipSync } from 'node:zlib'
import { expect, it } from 'vitest'
import { catalogues } from '#shared/languages/all'

/**
 * The words that 0.11.0 wrote into exports and stored records, and the few screen words that are also exported or parsed, such as
 * seat labels. If this test fails, restore the word and give the screen its own text. New words may be added.
 */
const released = JSON.parse(
  gunzipSync(readFileSync(new URL('released/0.11.0.words.json.gz', import.meta.url))).toString(),
)

/** The current words at the places that `pinned` has. A text with parameters is filled in as it was for the pinned one. */
function wordsAt(pinned: unknown, words: unknown): unknown {
  if (typeof words === 'function') return words(1, 2, 3)
  if (typeof pinned !== 'object' || Array.isArray(pinned)) return words
  const entries = Object.entries(pinned ?? {})
  return Object.fromEntries(entries.map(([key, own]) => [key, wordsAt(own, Object(words)[key])]))
}

it.each(['en', 'de'] as const)('keeps every word of 0.11.0 that programs read in %s', language => {
  expect(wordsAt(released[language], catalogues[language])).toEqual(released[language])
})
