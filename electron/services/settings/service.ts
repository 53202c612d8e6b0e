import { isDeepStrictEqual } from 'node:util'
import { region } from '#shared/base/region'
import { allEnglish } from '#shared/base/venue-languages'
import { Refusal } from '#shared/contract/refusals'
import type { Service } from '#shared/contract/service'
import type { Venue } from '#shared/halls/venue'
import { coded } from '#shared/languages/coded'
import { isItemised } from '#shared/selling/charges'
import type { SellingSettings, VenueSettings } from '#shared/settings/contract'
import { put, unchanged } from '../../cluster/etcd/txn'
import { formatVersions, keyspace } from '../../data/keyspace'
import { type ReplicaState, venueCurrency, venueOf } from '../../data/replica'
import { requireWritable } from '../../platform/files/writable-folder'
import { confirmReentry, giveUpTill } from '../../terminal/absent-tills'
import type { Actor } from '../../terminal/audit-log'
import { withChangedFields } from '../../terminal/changed-fields'
import { editRecord } from '../../terminal/edit-record'
import { raiseFor, raiseFormatVersion } from '../../terminal/raise-format-version'
import { editTill } from '../../terminal/till-record'
import type { Uses } from '../../terminal/uses'
import type { VenueClock } from '../../terminal/venue-clock'
import { confirmDate } from '../../terminal/watch-date'
import { changeLimits } from './change-limits'
import { freeToAll, keepingFreeToAll } from './free-to-all'
import { holdLimits } from './hold-limits'
import { setPaymentMethod } from './payment-methods'
import { setCharges } from './production-charges'
import { requireOneKindOfTax } from './tax-kind'

/** The venue's settings. Every till watches them, so a change applies to all tills immediately. */
export interface SettingsService
  extends Service<'settings'>,
    Service<'backups', 'giveUpTill' | 'confirmReentry'> {
  /** Raises the data format version, if it can be raised automatically. @returns whether the venue is now at that version */
  raiseFor(by: Actor, formatVersion: keyof typeof formatVersions): Promise<boolean>
  setSummaryFolder: Service<'summaries'>['setFolder']
  setBackupFolder: Service<'backups'>['setFolder']
}

/** The defaults for unset settings. */
type SellingDefaults = Pick<
  SellingSettings,
  'holdTtlMs' | 'maxExtensions' | 'asideTtlMs' | 'freeToAll' | 'voidWithinMs' | 'correctWithinMs'
>

/** The id of a venue created in the settings, rather than by the demo or an import. */
const firstVenueId = 'house'
const { config, venue: venueKind } = keyspace

type StoredSelling = ReturnType<typeof config.selling.read>
type StoredChoice = ReturnType<typeof config.venue.read>

type SettingsOptions = Uses<'connection' | 'replica' | 'auditLog' | 'terminalId'> & { clock: VenueClock }

export function createSettings(options: SettingsOptions): SettingsService {
  const { connection, replica, terminalId } = options
  const inForce = () => ({
    ...holdLimits(replica),
    ...changeLimits(replica),
    freeToAll: freeToAll(replica.state),
  })

  return {
    raiseFormatVersion: by => raiseFormatVersion(options, by),
    raiseFor: (by, formatVersion) => raiseFor(options, by, formatVersions[formatVersion]),
    confirmDate: (by, step) => confirmDate({ ...options, clock: options.clock.voted }, by, step),
    setCharges: (by, step) => setCharges(options, by, step),
    setPaymentMethod: (by, step) => setPaymentMethod(options, by, step),
    async setCardDevice(by, { operationId, kind }) {
      await editTill(options, by, { operationId, terminalId }, till => ({
        value: { ...till, cardDevice: kind, cardTerminal: undefined, stripeReader: undefined },
        action: 'card-device-set',
        detail: { kind },
      }))
    },
    async setSummaryFolder(by, { operationId, folder }) {
      if (folder) await requireWritable(folder)
      await editTill(options, by, { operationId, terminalId }, till => ({
        value: { ...till, summaryFolder: folder ?? undefined },
        action: 'summary-folder-set',
        detail: { folder },
      }))
    },
    async setBackupFolder(by, { operationId, folder }) {
      if (folder) await requireWritable(folder)
      await editTill(options, by, { operationId, terminalId }, till => ({
        value: { ...till, backupFolder: folder ?? undefined },
        action: 'backup-folder-set',
        detail: { folder },
      }))
    },
    async renameTill(by, { name, ...step }) {
      await editTill(options, by, step, till => ({
        value: { ...till, name },
        action: 'till-renamed',
        detail: { name },
      }))
    },
    confirmReentry: (by, step) => confirmReentry(options, by, step),
    giveUpTill: (by, step) => giveUpTill(options, by, step),
    async read() {
      const { venueId, choice } = await chosenVenue(options)
      const venue = await connection.get(venueKind.key(venueId))
      const rules = await connection.get(config.selling.key())
      const selling = sellingOf(rules ? config.selling.read(rules) : {}, inForce())
      return venue
        ? { venue: venueSettingsOf(venueKind.read(venue), choice, replica.state), selling }
        : { selling }
    },

    async setVenue(by, { seen, wanted }) {
      // An older till would print the address without the state or postal code.
      const needed = wanted.state ? formatVersions.entries : formatVersions.changes
      if ((wanted.state || wanted.postalCode) && !(await raiseFor(options, by, needed)))
        throw new Refusal('HOUSE_NOT_RAISED', {})
      const { venueId } = await chosenVenue(options)
      const edit = { kind: venueKind, key: venueKind.key(venueId), by, what: wanted.name }
      let settled = wanted
      await editRecord(options, edit, async venue => {
        const chosen = await chosenVenue(options)
        const now = venue && venueSettingsOf(venue, chosen.choice, replica.state)
        // A retry after a lost response.
        if (isDeepStrictEqual(now, wanted)) return { value: venue }
        // The venue was created or removed concurrently.
        if ((now === undefined) !== (seen === undefined) || chosen.venueId !== venueId)
          throw new Refusal('EDITED_MEANWHILE', { what: wanted.name })
        const next = now && seen ? withChangedFields(now.name, { now, seen, wanted }) : wanted
        settled = next ?? wanted
        if (!next) return { value: venue }
        const { paperNote, accent, currency, address, state, postalCode, ...named } = next
        const look = { paperNote: paperNote || undefined, accent: accent || undefined }
        return {
          value: {
            venueId,
            capacity: 0,
            stages: [],
            ...venue,
            ...named,
            address: address || undefined,
            state: state || undefined,
            postalCode: postalCode || undefined,
          },
          compare: [chosen.isSame],
          also: [
            put(config.venue.key(), config.venue.encode({ ...chosen.choice, venueId, currency, ...look })),
          ],
          action: 'house-set',
          detail: { from: now ?? null, to: next },
          // The caller may go on to create the first event, which requires the venue to be in the replica.
          onWritten: revision => replica.reached(revision),
        }
      })
      return settled
    },

    async setLanguages(by, { seen, wanted }) {
      const { venueId } = await chosenVenue(options)
      const edit = { kind: config.venue, key: config.venue.key(), by, what: coded.thing.languages() }
      await editRecord(options, edit, async stored => {
        const languages = withChangedFields(edit.what, { now: stored?.languages ?? allEnglish, seen, wanted })
        if (!languages) return { value: stored }
        const { books, tickets } = languages
        return {
          value: { venueId, ...stored, languages },
          ...(await keepingFreeToAll(options)),
          action: 'languages-set',
          detail: { books, tickets },
        }
      })
    },

    async setRegion(by, { seen, wanted }) {
      const edit = { kind: config.region, key: config.region.key(), by, what: coded.thing.country() }
      await editRecord(options, edit, async stored => {
        const now = stored && region.parse(stored)
        if (isDeepStrictEqual(now, wanted)) return { value: stored }
        // The conventions depend on the country, so they are not merged with those of another country.
        if (now && now.country !== seen?.country) throw new Refusal('EDITED_MEANWHILE', { what: edit.what })
        const next = now && seen ? withChangedFields(edit.what, { now, seen, wanted }) : wanted
        if (!next) return { value: stored }
        return {
          value: { ...stored, ...next },
          ...(next.vocabulary !== (now?.vocabulary ?? 'british') && (await keepingFreeToAll(options))),
          action: 'region-set',
          detail: { from: now ?? null, to: next },
          onWritten: revision => replica.reached(revision),
        }
      })
    },

    async setSelling(by, { seen, wanted }) {
      // An older till would sell without the added taxes, and charge each fee on every channel.
      if (isItemised(chargesIn(wanted)) && !(await raiseFor(options, by, formatVersions.entries)))
        throw new Refusal('HOUSE_NOT_RAISED', {})
      const edit = { kind: config.selling, key: config.selling.key(), by, what: coded.thing.sellingRules() }
      const rules = await editRecord(options, edit, stored => {
        const now = sellingOf(stored ?? {}, inForce())
        const next = withChangedFields(edit.what, { now, seen, wanted })
        if (!next) return { value: stored }
        const value = { ...stored, ...next, ...chargesIn(next) }
        requireOneKindOfTax(replica.state, options.clock.now(), chargesIn(next))
        return { value, action: 'selling-set', detail: { from: now, to: next } }
      })
      return sellingOf(rules ?? {}, inForce())
    },
  }
}

async function chosenVenue({ connection, replica }: SettingsOptions) {
  const kv = await connection.get(config.venue.key())
  const choice = kv && config.venue.edit(kv)
  const venueId = choice?.venueId ?? venueOf(replica.state)?.venueId ?? firstVenueId
  return { venueId, choice, isSame: unchanged(config.venue.key(), kv?.modRevision ?? 0) }
}

function venueSettingsOf(venue: Venue, choice: StoredChoice | undefined, state: ReplicaState): VenueSettings {
  const { name, city, address = '', taxNumber = '', bankAccount = '', timeZone, businessDayStartsAt } = venue
  const { paperNote = '', accent = '', currency = venueCurrency(state) } = choice ?? {}
  return {
    name,
    city,
    ...(venue.state && { state: venue.state }),
    postalCode: venue.postalCode ?? '',
    address,
    taxNumber,
    bankAccount,
    paperNote,
    accent,
    currency,
    timeZone,
    businessDayStartsAt,
  }
}

const chargesIn = ({ tax, addedTaxes, fee, secondFee }: SellingSettings) => ({
  tax: tax ?? undefined,
  addedTaxes: addedTaxes ?? undefined,
  fee: fee ?? undefined,
  secondFee: secondFee ?? undefined,
})

/** Leaves out the fields that a later release may have stored. */
const taxOf = ({ name, basisPoints }: NonNullable<StoredSelling['tax']>) => ({ name, basisPoints })

function feeOf(stored: StoredSelling['fee']): SellingSettings['fee'] {
  if (!stored) return null
  const { name, perTicketMinor, currency, channels, isRefunded, tax } = stored
  const rules = {
    ...(channels && { channels }),
    ...(isRefunded && { isRefunded }),
    ...(tax && { tax: taxOf(tax) }),
  }
  return { name, perTicketMinor, currency, ...rules }
}

function sellingOf(stored: Partial<StoredSelling>, defaults: SellingDefaults): SellingSettings {
  const { fee, secondFee, tax, addedTaxes = null } = stored
  const said = <Name extends keyof SellingDefaults>(name: Name): SellingDefaults[Name] =>
    (stored[name] as SellingDefaults[Name] | undefined) ?? defaults[name]
  return {
    holdTtlMs: said('holdTtlMs'),
    maxExtensions: said('maxExtensions'),
    asideTtlMs: said('asideTtlMs'),
    fee: feeOf(fee),
    secondFee: feeOf(secondFee),
    tax: tax ? taxOf(tax) : null,
    addedTaxes,
    roundsEuro: stored.roundsEuro ?? false,
    freeToAll: said('freeToAll'),
    voidWithinMs: said('voidWithinMs'),
    correctWithinMs: said('correctWithinMs'),
  }
}
