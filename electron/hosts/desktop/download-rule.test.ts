import { expect, it } from 'vitest'
import { downloadAddress, type FilePurpose, fileTypes } from '#shared/base/saved-files'
import { allowedFile } from './download-rule'

const made = 'blob:app://box-office/0f8c'
const allowed = (blob: string, purpose: FilePurpose, name: string, type: string) =>
  allowedFile(downloadAddress(blob, purpose, name), type, url => url.startsWith('app://box-office/'))

it('saves every file type under a name in any language, and opens a document', () => {
  for (const [ending, type] of Object.entries(fileTypes))
    for (const stem of ['report-who-sells', 'bericht-größe', 'αναφορά_2026-11-20', '報告 #1 & 100%']) {
      const name = `${stem}.${ending}`
      expect(allowed(made, 'saved', name, type)).toEqual({ name, purpose: 'saved' })
    }
  expect(allowed(made, 'shown', 'test.pdf', fileTypes.pdf)).toEqual({ name: 'test.pdf', purpose: 'shown' })
})

it('prevents a file name from escaping its folder', () => {
  expect(allowed(made, 'shown', '../a\\b:c.pdf', fileTypes.pdf)?.name).toBe('..-a-b-c.pdf')
})

it.each([
  ['with a program’s ending', made, 'saved', 'report.csv.exe', fileTypes.csv],
  ['whose type is not that of its ending', made, 'shown', 'tickets.pdf', 'application/x-sh'],
  ['of another page', 'blob:https://other.example/0f8c', 'shown', 'tickets.pdf', fileTypes.pdf],
  ['from the network', 'https://other.example/tickets.pdf', 'saved', 'tickets.pdf', fileTypes.pdf],
  ['for another program than the PDF viewer', made, 'shown', 'report.csv', fileTypes.csv],
] as const)('refuses a file %s', (_, blob, purpose, name, type) => {
  expect(allowed(blob, purpose, name, type)).toBeUndefined()
})
