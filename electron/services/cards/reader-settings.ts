import { Refusal } from '#shared/contract/refusals'
import type { Service } from '#shared/contract/service'
import { formatVersions } from '../../data/keyspace'
import { venueOf } from '../../data/replica'
import { reaches } from '../../terminal/format-version'
import { editTill } from '../../terminal/till-record'
import type { TerminalParts } from '../../terminal/uses'
import { onceSwitchedOn, type SettingsService } from '../settings'
import { type StripeAccount, stripeModeOf, venueMarkOf } from '../stripe'
import { listReaders, presentTestCard, registerReader } from './stripe-reader/readers'

/** The simulation must work in a venue that has not entered its address. */
const nowhere = { address: '-', city: '-', state: '-', postalCode: '-' }

/** Chooses this till's Stripe reader, and plays the customer's part at a simulated one. */
export function createReaderSettings(
  options: TerminalParts & { stripe: StripeAccount; settings: SettingsService },
): Service<'cardTerminal', 'readers' | 'setReader' | 'presentTestCard'> {
  const { replica, terminalId, settings } = options
  const { call } = options.stripe
  const till = () => replica.state.terminals.get(terminalId)

  async function chosen(wanted: { readerId: string } | { code: string }) {
    const { state } = replica
    if ('code' in wanted) {
      const named = {
        label: till()?.name ?? terminalId,
        venue: stripeModeOf(state) === 'simulation' ? nowhere : (venueOf(state) ?? {}),
        mark: venueMarkOf(state),
      }
      return registerReader(call, { ...named, code: wanted.code })
    }
    const reader = (await listReaders(call)).find(({ readerId }) => readerId === wanted.readerId)
    if (!reader) throw new Refusal('EDITED_MEANWHILE', { what: wanted.readerId })
    return reader
  }

  return {
    async readers() {
      if (!reaches(replica.state, formatVersions.entries)) throw new Refusal('HOUSE_NOT_RAISED', {})
      const mode = stripeModeOf(replica.state)
      const readers = await listReaders(call)
      const isOffered = mode !== 'live' && !readers.some(({ isSimulated }) => isSimulated)
      return { readers, ...(isOffered && { simulatedCode: 'simulated-wpe' }) }
    },
    setReader: onceSwitchedOn(
      settings,
      async (by, { operationId, reader, printsAtTill }) => {
        const found = await chosen(reader)
        // A kiosk takes no money with a simulated reader, so a real venue must never have one.
        const isSimulated = found.isSimulated && stripeModeOf(replica.state) !== 'live'
        const stripeReader = { ...found, isSimulated, printsAtTill }
        await editTill(options, by, { operationId, terminalId }, till => ({
          value: { ...till, cardDevice: 'manual', cardTerminal: undefined, stripeReader },
          action: 'card-device-set',
          detail: { kind: 'stripe' },
        }))
        return stripeReader
      },
      'entries',
    ),
    async presentTestCard({ isGood }) {
      const reader = till()?.stripeReader
      if (reader?.isSimulated) await presentTestCard(call, reader.readerId, isGood)
    },
  }
}
