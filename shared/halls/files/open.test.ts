import { strToU8, Zip, ZipDeflate, zipSync } from 'fflate'
import { expect, it } from 'vitest'
import { bytesAtMost, type Unreadable } from '../../files/unreadable'
import { tried } from '../../testing/plan-files'
import { checkBeginning } from './open'

const binary = (text: string) => strToU8(text, true)
const zones = Array.from({ length: 201 }, (_, n) => `A,${n},Zone ${n}`).join('\n')

it.each<[string, string | Uint8Array, Unreadable]>([
  ['an empty file', '', 'empty'],
  ['blank cells', '\uFEFF;;\r\n;;\r\n', 'empty'],
  ['a picture', binary('\x89PNG\r\n\x1a\n'), 'picture'],
  ['a PDF', '%PDF-1.7', 'pdf'],
  ['an old workbook', binary('\xd0\xcf\x11\xe0'), 'old-workbook'],
  ['a program', binary('\x7fELF\x02\x01\0\0'), 'no-plan'],
  ['an archive of something else', zipSync({ 'a.txt': strToU8('a') }), 'no-plan'],
  ['a letter', 'Dear Sir,\nhere is our plan.\nYours, Ines', 'no-plan'],
  ['a list without headings', 'Floor,I,1,1\nFloor,I,1,2\nFloor,I,1,3', 'no-plan'],
  ['other JSON', '{"orders":[]}', 'no-plan'],
  ['half of a JSON file', '{"zones":[{"rows"', 'broken'],
  ['half of an SVG', '<svg><circle r="1"/>', 'broken'],
  ['an SVG that contains itself', '<svg><g id="a"><use href="#a"/></g></svg>', 'broken'],
  ['an SVG without circles', '<svg><text>Stage</text></svg>', 'no-circles'],
  ['a quote that swallows the rest', 'Row,Seat\nA,1\n"B,1\nC,1\n', 'open-quote'],
  ['a row of a million', 'Row,First,Last\nA,1,999999', 'too-many-seats'],
  ['201 zones', `Row,Seat,Zone\n${zones}`, 'too-many-zones'],
])('refuses %s', (_, file, reason) => {
  expect(() => tried(file)).toThrow(reason)
})

it('refuses a 1 GB file by its size alone', () => {
  expect(() => checkBeginning(1e9, strToU8('Row,Seat'))).toThrow('too-large')
})

it('stops unpacking an archive that does not declare its size', () => {
  const pieces: Uint8Array[] = []
  const sheet = new ZipDeflate('content.xml', { level: 1 })
  const archive = new Zip((_, piece) => pieces.push(piece))
  archive.add(sheet)
  sheet.push(new Uint8Array(bytesAtMost + 1), true)
  archive.end()
  expect(() => tried(Uint8Array.from(pieces.flatMap(piece => [...piece])))).toThrow('unpacks-too-large')
})
