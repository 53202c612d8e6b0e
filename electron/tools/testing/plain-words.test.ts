import ts from 'typescript'
import { expect, it } from 'vitest'
import { sourcesIn } from './sources'

const machineRoom =
  /\b(revision|nodes?\b|levels?\b|hash|cluster|etcd|quorum|leases?\b|replica|keyspace|leader\b|endpoint|snapshot|reporting copy|sql\b|duckdb|database|checksum|stufe\b|datenbank|prüfsumme|berichtskopie)|knoten|\s--[a-z]/i

/** Directions to an admin page are allowed in text for any role. */
const wayForAdmins = /(under|unter) Cluster( → Cluster connection)?|Cluster →/g

/** Files and strings that only admins read, or that users type but never see on a screen. */
const exempt = [
  /^cluster\/(?!readiness)/,
  /^backups\/(messages|rescue|screens|to-decide) /,
  /^tills\/(access|connection|screens|updates) /,
  /^tills\/start (decideOrRestore|folder|notAFolder)/,
  /^(computers\/screens|refusals\/(cluster|computers)|reports\/tables|logs|finding) /,
  /^computers\/second-cluster (selling|needsCode|sides|keep|which|consequence|chosen|outcomes)\b/,
  /^app (screens\.cluster|nodes\.|noQuorum\.title$)/,
  /^users\/tours tours\.admin/,
  /^halls\/typing word\./,
  /^refusals\/base '?node/,
]

/** Every string in a catalogue's source, with its property path. Reading the source also covers every branch of its functions. */
function textsIn(node: ts.Node, path: string[] = []): { name: string; text: string }[] {
  if (ts.isImportDeclaration(node) || ts.isExportDeclaration(node) || ts.isTypeNode(node)) return []
  if (ts.isPropertyAssignment(node)) return textsIn(node.initializer, [...path, node.name.getText()])
  if (ts.isStringLiteral(node) || ts.isTemplateLiteralToken(node))
    return [{ name: path.join('.'), text: node.text }]
  const found: ReturnType<typeof textsIn> = []
  node.forEachChild(child => void found.push(...textsIn(child, path)))
  return found
}

function machineWordsIn({ file, text: source }: { file: string; text: string }): string[] {
  return textsIn(ts.createSourceFile(file, source, ts.ScriptTarget.Latest, true)).flatMap(
    ({ name, text }) => {
      const place = `${file.replaceAll('\\', '/').replace(/\.ts$/, '')} ${name}`
      const isPlain = !machineRoom.test(text.replace(wayForAdmins, ''))
      return isPlain || exempt.some(pattern => pattern.test(place)) ? [] : `${place}: ${text}`
    },
  )
}

it('detects technical jargon in a conditional branch of a message, but not in a property name', () => {
  const text = "const a = { nodes: node => (node ? 'See Cluster → Tills' : `No node`) }"
  expect(machineWordsIn({ file: 'door.ts', text })).toEqual(['door nodes: No node'])
})

it.each(['en', 'de'])('shows no technical jargon to cashiers and managers in %s', language => {
  expect(sourcesIn(`shared/languages/${language}`).flatMap(machineWordsIn)).toEqual([])
})
