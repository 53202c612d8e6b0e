import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { edits } from './edits'

it.each(edits)('finds the target expression of mutant $name exactly once in $file', ({ path, right }) => {
  expect(readFileSync(path, 'utf8').split(right).length - 1).toBe(1)
})
