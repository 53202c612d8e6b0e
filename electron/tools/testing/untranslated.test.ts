import ts from 'typescript'
import { expect, it } from 'vitest'
import { sourcesIn } from './sources'

/** Error messages thrown in the page are for developers. Users see `failureText` instead. */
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

it('finds no hard-coded user-facing text in the renderer', () => {
  const wordsIn = (file: string, text: string) =>
    wordsInCode(ts.createSourceFile(file, text, ts.ScriptTarget.Latest, true))
  expect(wordsIn('a.tsx', '<p title="Sum">Total {"Not sold"}</p>')).toEqual(['Sum', 'Total', 'Not sold'])
  expect(
    sourcesIn('renderer').flatMap(({ file, text }) => wordsIn(file, text).map(words => `${file}: ${words}`)),
  ).toEqual([])
})
