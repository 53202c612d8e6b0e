import type { DocumentLine } from '#shared/drawers/paper/index'
import type { HeadedDocument } from '../documents/drawer'
import type { Roll } from './roll'
import { rollWidth } from './width'

/** Half a hash, which fits the narrowest roll. */
const codeLetters = /.{1,32}/g

/** An X or Z report, a provisional count or a slip for the roll. A copy is marked at both ends. */
export async function rollDrawerPaper(roll: Roll, paper: HeadedDocument): Promise<void> {
  const { venue, copy, summary } = paper
  const print = (line: DocumentLine) => rollLine(roll, line)
  await roll.text(venue.name, { bold: true, align: 'center' }, 3)
  for (const line of [venue.address ?? '', ...paper.issuer]) await roll.text(line, { align: 'center' }, 3)
  roll.space()
  await roll.text(paper.title, { bold: true, size: 2, align: 'center' }, 2)
  await roll.text(paper.number, { bold: true, size: 2, align: 'center' })
  if (copy) await roll.banner(copy)
  for (const remark of paper.remarks) await roll.text(remark, { align: 'center' }, 4)
  roll.space()
  if (summary) {
    for (const line of summary) await print(line)
    await rollSigners(roll, paper)
    roll.space()
  }
  for (const line of paper.facts) await print(line)
  for (const { title, lines } of paper.sections) {
    roll.space()
    await roll.text(title.toUpperCase(), { bold: true }, 2)
    roll.rule()
    for (const line of lines) await print(line)
  }
  if (!summary) await rollSigners(roll, paper)
  if (copy) await roll.banner(copy)
}

async function rollSigners(roll: Roll, paper: HeadedDocument): Promise<void> {
  for (const signer of paper.signers) {
    for (let lines = 0; lines < 3; lines++) roll.space()
    await roll.text('_'.repeat(rollWidth[roll.width].columns))
    await roll.text(signer, {}, 2)
  }
}

/** Nothing is truncated: a label that leaves no room for its value gets its own lines. */
export async function rollLine(roll: Roll, { label, count, value = '', look }: DocumentLine) {
  const style = { bold: look === 'head' || look === 'sum' }
  if (look === 'code') {
    for (const part of label.match(codeLetters) ?? []) await roll.text(part)
    return
  }
  const name = count ? `${count} × ${label}` : label
  if (value && name.length + value.length < rollWidth[roll.width].columns)
    return roll.pair(name, value, style)
  await roll.text(name, style, 20)
  await roll.text(value, { ...style, align: 'right' }, 4)
}
