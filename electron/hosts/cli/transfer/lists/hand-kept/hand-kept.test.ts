import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { trialLines } from '#shared/testing/trial-lines'

/* Models have made these sheets up, as venues keep them by hand. Each has a title after `===`, and its trial after `---`. */

describe.each(['customers-and-codes', 'programme', 'tickets'])('%s', name => {
  const sheets = readFileSync(new URL(`${name}.txt`, import.meta.url), 'utf8')
    .split(/^=== /m)
    .slice(1)
    .map(part => /^(.*?)\n(.*\n)---\n(.*)/s.exec(part)?.slice(1) ?? [])
  it.each(sheets)('%s', (...[, sheet = '', trial = '']) => {
    expect(trialLines(sheet)).toEqual(trial.trim().split('\n'))
  })
})
