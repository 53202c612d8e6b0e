import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'

const root = join(import.meta.dirname, '../../..')
const textOf = (path: string) => readFileSync(join(root, path), 'utf8')
const rowsIn = (text: string, form: RegExp) => [...text.matchAll(form)].map(([, row]) => Number(row))

it('has a test for each feature of the predecessor systems, with the row number in its title', () => {
  const listed = rowsIn(textOf('docs/reference/predecessors.md'), /^\| (\d+) \|/gm)
  const tested = ['e2e', 'electron', 'renderer', 'shared']
    .flatMap(folder =>
      readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' }).map(name => join(folder, name)),
    )
    .filter(path => /\.(test|spec)\.tsx?$/.test(path))
    .flatMap(path => rowsIn(textOf(path), /\b(?:it\(|test\(|title:)\s*['`]row (\d+): /g))
  expect(listed).toHaveLength(39)
  expect(listed.filter(row => !tested.includes(row))).toEqual([])
})
