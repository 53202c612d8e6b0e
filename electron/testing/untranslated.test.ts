import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import ts from 'typescript'
import { expect, it } from 'vitest'
import { catalogues } from '#shared/languages/all'
import { sales, tables } from '../warehouse/schema/tables'

const project = join(import.meta.dirname, '..', '..')
const { sentences, things } = catalogues.de.coreText

/** The product's source files in a folder. */
const sourcesIn = (folder: string) =>
  readdirSync(join(project, folder), { recursive: true, encoding: 'utf8' })
    .filter(file => /\.tsx?$/.test(file) && !/\.test\.|\bgallery\.ts$|^(testing|gallery|lab)\b/.test(file))
    .map(file => ({
      file,
      text: readFileSync(join(project, folder, file), 'utf8').replace(/['`] \+\s+['`]/g, ''),
    }))

/** Errors of the page are for developers: people read `failureText` instead. */
const isForDevelopers = (node: ts.Node) =>
  ts.isNewExpression(node) || (ts.isCallExpression(node) && node.expression.getText() === 'super')

function wordsInCode(node: ts.Node): string[] {
  if (isForDevelopers(node)) return []
  if (ts.isJsxText(node))
    return /\p{L}{2}/u.test(node.text) && !/^<(Kbd|code)\b/.test(node.parent.getText())
      ? [node.text.trim()]
      : []
  if (ts.isStringLiteral(node) || ts.isTemplateLiteralToken(node)) {
    const isLabel =
      ts.isJsxAttribute(node.parent) && /label$|title|hint|placeholder/.test(node.parent.name.getText())
    return (isLabel ? /\p{L}{2}/u : /^[A-Z][a-z]+,? [a-z]/).test(node.text) ? [node.text] : []
  }
  const found: string[] = []
  node.forEachChild(child => void found.push(...wordsInCode(child)))
  return found
}

it('finds no words for people in the code of the page', () => {
  const wordsIn = (file: string, text: string) =>
    wordsInCode(ts.createSourceFile(file, text, ts.ScriptTarget.Latest, true))
  expect(wordsIn('a.tsx', '<p title="Sum">Total {"Not sold"}</p>')).toEqual(['Sum', 'Total', 'Not sold'])
  expect(
    sourcesIn('renderer').flatMap(({ file, text }) => wordsIn(file, text).map(words => `${file}: ${words}`)),
  ).toEqual([])
})

const core = sourcesIn('electron')
  .map(({ text }) => text.replaceAll("\\'", "'"))
  .join('\n')
const allOf = (form: RegExp) => [...core.matchAll(form)].map(match => match.at(-1) ?? '')

it('has German for each rule of the audit, step of the start, column of the reports’ copy and noun of a refusal', () => {
  const said = [
    ...allOf(/\bsentence:\s+(['"])(.+)\1,\n/g),
    ...allOf(/(?:\.starting|inSystemLanguage)\('(.+?)'\)/g),
    ...[sales, ...tables].flatMap(table =>
      [table, ...Object.values(table.columns)].map(({ about }) => about),
    ),
  ]
  expect(said.length).toBeGreaterThan(150)
  expect(said.filter(sentence => !sentences[sentence])).toEqual([])
  expect(allOf(/Refusal\('\w+', \{\s+(?:what|name): '(.+?)'/g).filter(noun => !things[noun])).toEqual([])
})

it('translates no sentence that the core has reworded', () => {
  const isWritten = (sentence: string) =>
    sentence.split(/\{\}|[.,:] ?/).every(part => core.includes(part.trim()))
  expect(Object.keys(sentences).filter(sentence => !isWritten(sentence))).toEqual([])
})
