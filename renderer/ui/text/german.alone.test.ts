import { expect, it, vi } from 'vitest'
import { Refusal } from '#shared/contract/refusals'
import { coded } from '#shared/languages/coded'

vi.stubGlobal('document', { documentElement: {} })
// Modules capture catalogue text when they load, so set the language first.
await (await import('./language')).speak('de')
const { refusalSentence } = await import('./failures')

it.each([
  [new Refusal('NOT_FOUND', { what: 'gift card', id: 'G1' }), 'Nicht gefunden: Geschenkkarte „G1“.'],
  [
    new Refusal('LIMIT_EXCEEDED', { name: coded.thing.reprintsOf('T01-000007'), limit: 9 }),
    'Die Grenze für Nachdrucke von T01-000007 liegt bei 9.',
  ],
  [new Refusal('RESCUE_FAILED', { detail: coded.backup.empty('/mnt/a.db') }), '/mnt/a.db ist leer.'],
  [new Refusal('EDITED_MEANWHILE', { what: coded.thing.customer() }), '„Kunde“'],
  // A plain string could be an event's name, so it is not translated.
  [new Refusal('EDITED_MEANWHILE', { what: 'customer' }), '„customer“'],
])('renders refusal %# in German', (refusal, words) => {
  expect(Object.values(refusalSentence(refusal)).join(' ')).toContain(words)
})
