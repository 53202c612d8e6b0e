import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { expect, it } from 'vitest'
import { platform } from '.'
import { readTypedPath } from './typed-path'

const folder = join(tmpdir(), 'Anna\'s "best" backups')
const foreign = platform.name === 'windows' ? '/media/anna/STICK' : 'E:\\Backups'

it.each([folder, ` "${folder}"\r\n`, `'${folder}'`, `\u202a${folder}`, pathToFileURL(folder).href])(
  'reads %j',
  typed => {
    expect(readTypedPath(typed)).toBe(folder)
  },
)

it.each([
  ['', 'relative'],
  ['"Backups"', 'relative'],
  [`"${folder}`, 'relative'],
  ['file:///100%', 'relative'],
  [foreign, 'foreign'],
  [`${folder}\0`, 'unusable'],
  [folder + 'x'.repeat(500), 'unusable'],
])('refuses %j as %s', (typed, problem) => {
  expect(() => readTypedPath(typed, folder)).toThrow(
    expect.objectContaining({ code: 'BAD_PATH', data: expect.objectContaining({ problem }) }),
  )
})

it('keeps a path that an earlier release stored', () => {
  expect(readTypedPath(foreign, foreign)).toBe(foreign)
})
