import { readFile } from 'node:fs/promises'
import { expect, it } from 'vitest'
import { catalogues } from '#shared/languages/all'
import { messageIn } from '#shared/languages/coded'
import { wordedIn } from '#shared/languages/wording'
import { fileFailure } from './failure'

it('reports a missing backup in English for the log and in German for the screen', async () => {
  const path = '/no/such/backup.db'
  const failure = await readFile(path).catch(error => fileFailure(path, error))
  expect(failure).toMatchObject({ reason: 'missing', message: `${path} does not exist.` })
  expect(wordedIn(catalogues.de, messageIn(failure))).toBe(`${path} existiert nicht.`)
})
