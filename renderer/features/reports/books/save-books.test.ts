import { strFromU8, unzipSync } from 'fflate'
import { expect, it } from 'vitest'
import { asOneFile } from './save-books'

const first = { name: 'books_1.csv', csv: 'Gebühren,£1\r\n' } as const
const second = { name: 'books_2.csv', csv: 'Łódź,2\r\n' } as const

it('saves a single file unchanged', async () => {
  expect(await asOneFile({ stem: 'books', files: [first] })).toEqual({ name: first.name, content: first.csv })
})

it('saves several files as one archive from which each can be extracted intact', async () => {
  const saved = await asOneFile({ stem: 'books', files: [first, second] })
  const unpacked = Object.entries(unzipSync(saved.content as Uint8Array))
  expect(saved.name).toBe('books.zip')
  expect(unpacked.map(([name, bytes]) => ({ name, csv: strFromU8(bytes) }))).toEqual([first, second])
})
