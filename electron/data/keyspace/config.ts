import { z } from 'zod'
import { apiKey } from '#shared/api/api-keys'
import { storedAudienceRules } from '#shared/audience/audience'
import { restoredCluster, verifiedBackup } from '#shared/backups/backups'
import { stick } from '#shared/backups/stick'
import { id } from '#shared/base/ids'
import { withPlainDomain } from '#shared/base/mail-address'
import { currency } from '#shared/base/money'
import { region } from '#shared/base/region'
import { venueLanguages } from '#shared/base/venue-languages'
import { branding } from '#shared/branding/branding'
import { article } from '#shared/codes/goods-contract'
import { retention } from '#shared/customers/profile'
import { demoEdition } from '#shared/demo/edition'
import { letterWording } from '#shared/donors/contract'
import { drawerRules } from '#shared/drawers/shift'
import { instant, priceKind } from '#shared/events/event'
import { whereabouts } from '#shared/events/venue-lists'
import { holdRules } from '#shared/house-seats/rules-shape'
import { mailServer } from '#shared/mail/mail'
import { addedTaxes } from '#shared/orders/extras'
import { ownMethod } from '#shared/orders/own-methods'
import { packRules } from '#shared/packs/pack'
import { targets } from '#shared/reports/targets'
import { chargesByProduction, fee, isItemised, tax } from '#shared/selling/charges'
import { accessCode, accessCodesAtMost, shopSettings } from '#shared/shop/settings'
import { stripeTrouble } from '#shared/stripe/stripe'
import { offerMinutes } from '#shared/waiting/entry'
import { type Aggregate, aggregate, type Format } from './aggregate'
import { formatVersions } from './format-versions'
import { mailing } from './mail'
import type { AggregateTraits } from './traits'

/** Release 0.10.0 accepted some sender addresses that `mailAddress` rejects. */
const storedMailServer = mailServer
  .extend({ sender: z.string().overwrite(withPlainDomain), mailPassword: z.string().optional() })
  .loose()

const names = z.array(z.string().min(1).max(120))
const places = z.array(z.looseObject({ name: z.string(), where: whereabouts }))
const jump = z.looseObject({
  terminalId: id,
  at: instant,
  byMs: z.number(),
  isCorrection: z.boolean().optional(),
})

/** A kind that has only one key. */
export interface SettingAggregate<S extends z.ZodType> extends Omit<Aggregate<S, [string]>, 'key'> {
  key(): string
}

/** Every till replicates every setting, and no setting contains customer data. */
function setting<S extends z.ZodType>(
  name: string,
  schema: S,
  overrides: Pick<AggregateTraits, 'secrets' | 'comesBack'> & { training: 'none' | 'all' } & Format<
      z.output<S>
    >,
): SettingAggregate<S> {
  const kind = aggregate('config', ['name'], schema, {
    kept: true,
    person: 'nobody',
    repeats: [],
    ...overrides,
  })
  const key = kind.key(name)
  return { ...kind, key: () => key }
}

/** The settings. Each has its own schema and is stored under `config:<name>`, where TickETCD kept its static lists. */
export const config = {
  eventTypes: setting('event-types', z.looseObject({ names }), {
    secrets: [],
    training: 'all',
    comesBack: 'alone',
  }),
  locations: setting('locations', z.looseObject({ names, places: places.optional() }), {
    secrets: [],
    training: 'all',
    comesBack: 'alone',
  }),
  ticketTypes: setting(
    'ticket-types',
    z.looseObject({ types: z.array(z.looseObject({ type: id, name: z.string() })) }),
    { secrets: [], training: 'all', comesBack: 'alone' },
  ),
  /** Ordered like the keys at the counter. Includes every price type used by an event that has not ended. */
  priceTypes: setting(
    'price-types',
    z.looseObject({ types: z.array(priceKind.extend({ name: z.string() })) }),
    { secrets: [], training: 'all', comesBack: 'alone' },
  ),
  /** Ordered like the keys at the counter. */
  articles: setting('articles', z.looseObject({ articles: z.array(article.loose()) }), {
    secrets: [],
    training: 'all',
    comesBack: 'alone',
    since: '0.9.0',
  }),
  /** The highest `v` that tills are allowed to write. Absent until an admin raises the format version; the default is 1. */
  level: setting('level', z.looseObject({ level: z.number().int().min(1) }), {
    secrets: [],
    training: 'none',
    comesBack: 'with-trail',
  }),
  /** The venue this cluster sells for. */
  venue: setting(
    'venue',
    z.looseObject({
      venueId: id,
      /** The currency of new events. */
      currency: currency.optional(),
      /** A footer line for every printed document. */
      paperNote: z.string().max(160).optional(),
      /** The venue's accent colour, such as `#1f4fd6`. */
      accent: z.string().optional(),
      languages: venueLanguages.loose().optional(),
    }),
    { secrets: [], training: 'all', comesBack: 'alone' },
  ),
  /** Absent until a manager chooses the venue's country. */
  region: setting('region', region.loose(), {
    secrets: [],
    training: 'all',
    comesBack: 'alone',
    since: '0.12.0',
    version: formatVersions.entries,
  }),
  selling: setting(
    'selling',
    z.looseObject({
      holdTtlMs: z.number().int().min(30_000).max(86_400_000),
      /** How long a basket can stay parked for a customer who is coming back. */
      asideTtlMs: z.number().int().min(60_000).max(86_400_000).optional(),
      /** How many times a basket can be extended or parked. */
      maxExtensions: z.number().int().min(0).max(100).optional(),
      /** The tax included in every price. */
      tax: tax.optional(),
      addedTaxes: addedTaxes.optional(),
      fee: fee.optional(),
      secondFee: fee.optional(),
      /** Whether cash payments in euros are rounded to five cents. */
      roundsEuro: z.boolean().optional(),
      /** Names of price types whose free tickets need no approval, such as a carer's or a small child's. */
      freeToAll: z.array(z.string().max(40)).max(40).optional(),
      /** How long after its sale an order can be voided. */
      voidWithinMs: z.number().int().min(0).max(86_400_000).optional(),
      /** How long the payment method can be corrected after a payment is taken. */
      correctWithinMs: z
        .number()
        .int()
        .min(0)
        .max(30 * 86_400_000)
        .optional(),
    }),
    {
      secrets: [],
      training: 'all',
      comesBack: 'alone',
      version: formatVersions.entries,
      downgrade: stored => (isItemised(stored) ? undefined : stored),
    },
  ),
  /** The productions that have a tax or a fee of their own. */
  charges: setting('charges', z.looseObject({ productions: chargesByProduction }), {
    secrets: [],
    training: 'all',
    comesBack: 'alone',
    since: '0.11.0',
    version: formatVersions.entries,
    downgrade: (stored, to) =>
      to < formatVersions.changes || Object.values(stored.productions ?? {}).some(own => own?.addedTaxes)
        ? undefined
        : stored,
  }),
  /** Older tills ignore the definitions. It is a payment by one of these methods that needs format version 6. */
  paymentMethods: setting('payment-methods', z.looseObject({ methods: z.array(ownMethod.loose()) }), {
    secrets: [],
    training: 'all',
    comesBack: 'alone',
    since: '0.12.0',
  }),
  /** Absent in a venue that upgraded from an earlier release, until a manager sets it. */
  drawers: setting('drawers', drawerRules.loose(), {
    secrets: [],
    training: 'all',
    comesBack: 'alone',
    since: '0.9.0',
  }),
  packs: setting('packs', packRules.loose(), {
    secrets: [],
    training: 'none',
    comesBack: 'alone',
    since: '0.11.0',
  }),
  /** The kinds of hold. Absent until a manager changes them. */
  holds: setting('holds', z.looseObject({ rules: holdRules }), {
    secrets: [],
    training: 'all',
    comesBack: 'alone',
    since: '0.11.0',
  }),
  targets: setting('targets', z.looseObject({ months: targets }), {
    secrets: [],
    training: 'none',
    comesBack: 'alone',
    since: '0.11.0',
  }),
  acknowledgement: setting('acknowledgement', letterWording.loose(), {
    secrets: [],
    training: 'all',
    comesBack: 'alone',
    since: '0.12.0',
  }),
  retention: setting('retention', retention.loose(), {
    secrets: [],
    training: 'none',
    comesBack: 'alone',
    since: '0.10.0',
  }),
  /** The last day, in UTC, on which a till checked for names past their retention period. */
  swept: setting('swept', z.looseObject({ day: z.string() }), {
    secrets: [],
    training: 'none',
    comesBack: 'newest',
    since: '0.10.0',
  }),
  /** The last time that was not in doubt, and the clocks that have jumped since. `at` is the time just after the jump. */
  date: setting(
    'date',
    z.looseObject({
      trustedAt: instant,
      confirmedAt: instant.optional(),
      jumps: z.array(jump),
    }),
    { secrets: [], training: 'none', comesBack: 'never', since: '0.12.0' },
  ),
  /** Describes the data that a till can skip at startup. It is only an optimisation: without it, a till reads everything. */
  shelf: setting(
    'shelf',
    z.looseObject({
      /** Events that ended before this time are shelved. */
      before: instant,
      /** Events that are not shelved, because they have a reservation or a till still has work to do on them. */
      except: z.array(id),
      /** The only users that a replica needed as of this revision. */
      users: z.looseObject({ revision: z.number().int().min(0), usernames: z.array(z.string()) }),
    }),
    { secrets: [], training: 'none', comesBack: 'never', since: '0.11.0' },
  ),
  /** How long an offer from a waiting list lasts. */
  waiting: setting('waiting', z.looseObject({ offerMinutes }), {
    secrets: [],
    training: 'all',
    comesBack: 'alone',
    since: '0.11.0',
  }),
  /** Written on every erasure, so that reporting copies and backups purge the deleted data. */
  erased: setting('erased', z.looseObject({ at: instant }), {
    secrets: [],
    training: 'none',
    comesBack: 'newest',
    since: '0.10.0',
  }),
  /** The kiosk's rules. Absent until a manager changes them. */
  audience: setting('audience', storedAudienceRules.loose(), {
    version: formatVersions.changes,
    downgrade: ({ reserveLaterForMs, ...older }) => (reserveLaterForMs ? undefined : older),
    secrets: [],
    training: 'none',
    comesBack: 'alone',
    since: '0.10.0',
  }),
  /** The secret used to generate collection codes. Written once, when the kiosk is first used. */
  collectSecret: setting('collect-secret', z.looseObject({ collectSecret: z.string() }), {
    secrets: ['collectSecret'],
    training: 'none',
    comesBack: 'alone',
    since: '0.10.0',
  }),
  /** The venue's custom names for the accounts in its journal entries. */
  accounts: setting(
    'accounts',
    z.looseObject({
      names: z.record(z.string(), z.string()),
      titles: z.record(z.string(), z.string()).optional(),
      noTaxName: z.string().optional(),
    }),
    {
      secrets: [],
      training: 'none',
      comesBack: 'alone',
      since: '0.9.0',
    },
  ),
  /** The venue's mail server. From format version 5 onwards, the password is stored on each till instead of here. */
  mail: setting('mail', storedMailServer, {
    secrets: ['mailPassword'],
    training: 'none',
    comesBack: 'alone',
    since: '0.10.0',
  }),
  mailing: setting('mailing', mailing, {
    secrets: [],
    training: 'none',
    comesBack: 'newest',
    since: '0.11.0',
  }),
  /** The venue's Stripe account. The key is stored on each till instead of here. */
  stripe: setting(
    'stripe',
    z.looseObject({ accountId: z.string(), name: z.string(), mode: z.enum(['live', 'test']) }),
    { secrets: [], training: 'none', comesBack: 'alone', since: '0.12.0', version: formatVersions.entries },
  ),
  /** A restore turns this back, so that Stripe's events since the backup are read again. */
  stripeStatus: setting(
    'stripe-status',
    z.looseObject({
      /** The tills that have the key. */
      keyAt: z.array(id),
      /** When a till last asked Stripe for events, and why that failed if it did. */
      checkedAt: instant.optional(),
      trouble: stripeTrouble.optional(),
      /** Every earlier event has been dealt with. In seconds, by Stripe's clock. */
      readTo: z.number().int().optional(),
    }),
    { secrets: [], training: 'none', comesBack: 'never', since: '0.12.0' },
  ),
  /** When the payment test last passed against a Stripe sandbox. */
  stripeProof: setting('stripe-proof', z.looseObject({ at: instant }), {
    secrets: [],
    training: 'none',
    comesBack: 'alone',
    since: '0.12.0',
  }),
  shop: setting('shop', shopSettings.loose(), {
    secrets: [],
    training: 'none',
    comesBack: 'alone',
    since: '0.12.0',
    version: formatVersions.entries,
  }),
  accessCodes: setting(
    'access-codes',
    z.looseObject({ accessCodes: z.array(accessCode.loose()).max(accessCodesAtMost) }),
    {
      secrets: ['accessCodes'],
      training: 'none',
      comesBack: 'alone',
      since: '0.12.0',
      version: formatVersions.entries,
    },
  ),
  branding: setting('branding', branding.loose(), {
    secrets: [],
    training: 'none',
    comesBack: 'alone',
    since: '0.12.0',
    version: formatVersions.entries,
  }),
  /** The kiosk's public URL for customers, without a trailing slash. */
  publicAddress: setting('public-address', z.looseObject({ url: z.string() }), {
    secrets: [],
    training: 'none',
    comesBack: 'alone',
    since: '0.11.0',
  }),
  /** The cluster in which the outbox's messages were queued. If it is not the current one, they came from a backup. */
  outbox: setting('outbox', z.looseObject({ clusterId: z.string(), uncertain: z.number().optional() }), {
    secrets: [],
    training: 'none',
    comesBack: 'newest',
    since: '0.10.0',
  }),
  /**
   * Present only in demo data, which is generated from `seed` and `asOf`. The sign-in screen is allowed to show the
   * passwords of `users`. The users are written last, so an empty list means that loading has not finished.
   */
  demo: setting(
    'demo',
    z.looseObject({
      seed: z.number().int(),
      asOf: instant,
      edition: demoEdition.optional(),
      users: z.array(
        z.looseObject({
          username: z.string(),
          password: z.string(),
          /** Screens show the digits for as long as the user's PIN has this `passwordMark`. */
          pin: z.looseObject({ digits: z.string(), mark: z.string() }).optional(),
        }),
      ),
    }),
    { secrets: [], training: 'none', comesBack: 'alone' },
  ),
  /** Present only in training mode and in a backup's test copy, where all printed documents are marked and the cash drawer never opens. */
  training: setting('training', z.looseObject({ copiedAt: instant, isBackup: z.boolean().optional() }), {
    secrets: [],
    training: 'none',
    comesBack: 'never',
    since: '0.9.0',
  }),
  /** The API keys. A revoked key is removed. */
  apiKeys: setting(
    'api-keys',
    z.looseObject({ keys: z.array(apiKey.extend({ secretHash: z.string() }).loose()) }),
    { secrets: ['secretHash'], training: 'none', comesBack: 'alone', since: '0.10.0' },
  ),
  /** Identifies this venue's backups in a folder that several venues share. A restore keeps the id. */
  backupOwner: setting('backup-owner', z.looseObject({ ownerId: id }), {
    secrets: [],
    training: 'none',
    comesBack: 'newest',
  }),
  backup: setting('backup', verifiedBackup, { secrets: [], training: 'none', comesBack: 'newest' }),
  stick: setting('stick', stick, {
    secrets: ['stickKey'],
    training: 'none',
    comesBack: 'newest',
    since: '0.11.0',
  }),
  /** Written after a restore, because the cluster itself has no record of anything after the backup. */
  restored: setting('restored', restoredCluster, { secrets: [], training: 'none', comesBack: 'never' }),
  /** Records how many batches of a running or interrupted `populate` are known to be stored. */
  populate: setting('populate', z.looseObject({ run: z.string(), batchesDone: z.number().int().min(0) }), {
    secrets: [],
    training: 'none',
    comesBack: 'newest',
  }),
}
