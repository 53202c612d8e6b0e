import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { type ModelCheckRow, missed, tableOf } from './check'
import { keepsAll } from './model'
import { models } from './models'
import { search } from './search'

const document = readFileSync(new URL('../../../docs/internals/protocol.md', import.meta.url), 'utf8')

describe.each(models)('$title', model => {
  const rows: ModelCheckRow[] = []

  it.each(model.scenarios)('holds with all rules when $title', ({ worldOf }) => {
    expect(search(worldOf(keepsAll))).toMatchObject({ violation: undefined, complete: true })
  })

  it.each(Object.keys(model.rules))('breaks without %s', name => {
    const row = missed(model, name)
    rows.push(row)
    expect(row.violation).toBeDefined()
  })

  it.each(model.limits ?? [])('fails, as documented, when $title', ({ title, worldOf }) => {
    expect(search(worldOf(keepsAll)).violation?.wrong).toMatch(/^(lost sale|split brain)/)
    expect(document).toContain(title)
  })

  it('fails as described in docs/internals/protocol.md', () => {
    expect(document).toContain(tableOf(rows))
  })
})
