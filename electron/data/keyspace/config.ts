import { z } from 'zod'
import { apiKey } from '#shared/api/api-keys'
import { storedAudienceRules } from '#shared/audience/audience'
import { restoredCluster, verifiedBackup } from '#shared/backups/backups'
import { stick } from '#shared/backups/stick'
import { id } from '#shared/base/ids'
import { withPlainDomain } from '#shared/base/mail-address'
import { currency } from '#shared/base/money'
import { venueLanguages } from '#shared/base/venue-languages'
import { article } from '#shared/codes/goods-contract'
import { retention } from '#shared/customers/profile'
import { drawerRules } from '#shared/drawers/shift'
import { instant, priceKind } from '#shared/events/event'
import { whereabouts } from '#shared/events/venue-lists'
import { holdRules } from '#shared/house-seats/rules-shape'
import { mailServer } from '#shared/mail/mail'
import { packRules } from '#shared/packs/pack'
import { targets } from '#shared/reports/targets'
import { chargesByProduction, fee, tax } from '#shared/selling/charges'
import { offerMinutes } from '#shared/waiting/entry'
import { type Aggregate, aggregate, type Format } from './aggregate'
import { formatVersions } from './format-versions'
import { mailing } from './mail'
import type { AggregateTraits } from './traits'

/** Release 0.10.0 took some senders that `mailAddress` refuses. */
const storedMailServer = mailServer
  .extend({ sender: z.string().overwrite(withPlainDomain), mailPassword: z.string().optional() })
  .loose()

const names = z.array(z.string().min(1).max(120))
const places = z.array(z.looseObject({ name: z.string(), where: whereabouts }))

/** A kind of key that has one key only. */
export interface SettingAggregate<S extends z.ZodType> extends Omit<Aggregate<S, [string]>, 'key'> {
  key(): string
}

/** Every till keeps every setting, and none has a customer's data. */
function setting<S extends z.ZodType>(
  name: string,
  schema: S,
  overrides: Pick<AggregateTraits, 'secrets' | 'comesBack'> & { training: 'none' | 'all' } & Format<z.output<S>>,
): SettingAggregate<S> {
  const kind = aggregate('config', ['name'], schema, { kept: true, person: 'nobody', repeats: [], ...overrides })
  return { ...kind, key: () => kind.key(name) }
}

/** Settings, each under `config:<name>`, where TickETCD kept its static lists. Each has its own schema. */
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
  /** In the order of the counter's keys. It has every price type that an event uses which is not over. */
  priceTypes: setting(
    'price-types',
    z.looseObject({ types: z.array(priceKind.extend({ name: z.string() })) }),
    { secrets: [], training: 'all', comesBack: 'alone' },
  ),
  /** In the order of the counter's keys. */
  articles: setting('articles', z.looseObject({ articles: z.array(article.loose()) }), {
    secrets: [],
    training: 'all',
    comesBack: 'alone',
    since: '0.9.0',
  }),
  /** The highest `v` that may be written. Absent, meaning 1, until an admin raises the level. */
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
      /** What new events are priced in. */
      currency: currency.optional(),
      /** A sentence at the foot of every paper. */
      paperNote: z.string().max(160).optional(),
      /** The colour of the venue, such as `#1f4fd6`. */
      accent: z.string().optional(),
      languages: venueLanguages.loose().optional(),
    }),
    { secrets: [], training: 'all', comesBack: 'alone' },
  ),
  selling: setting(
    'selling',
    z.looseObject({
      holdTtlMs: z.number().int().min(30_000).max(86_400_000),
      /** How long a basket may be put aside for somebody who comes back. */
      asideTtlMs: z.number().int().min(60_000).max(86_400_000).optional(),
      /** How often a basket may be given more time: extended or put aside. */
      maxExtensions: z.number().int().min(0).max(100).optional(),
      /** The tax that is in every price and in the fee. */
      tax: tax.optional(),
      fee: fee.optional(),
      /** Cash in euro is rounded to five cents. */
      roundsEuro: z.boolean().optional(),
      /** Names of price types whose free tickets need no approval, such as a carer's or a small child's. */
      freeToAll: z.array(z.string().max(40)).max(40).optional(),
      /** How long after its sale an order may be voided. */
      voidWithinMs: z.number().int().min(0).max(86_400_000).optional(),
      /** How long after it was taken a payment may be booked to another method. */
      correctWithinMs: z
        .number()
        .int()
        .min(0)
        .max(30 * 86_400_000)
        .optional(),
    }),
    { secrets: [], training: 'all', comesBack: 'alone' },
  ),
  /** The productions that have a tax or a fee of their own. */
  charges: setting('charges', z.looseObject({ productions: chargesByProduction }), {
    secrets: [],
    training: 'all',
    comesBack: 'alone',
    since: '0.11.0',
    version: formatVersions.changes,
  }),
  /** Absent in a venue that has updated, until a manager sets it. */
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
  retention: setting('retention', retention.loose(), {
    secrets: [],
    training: 'none',
    comesBack: 'alone',
    since: '0.10.0',
  }),
  /** The last day, in UTC, on which a till has looked for names whose time is over. */
  swept: setting('swept', z.looseObject({ day: z.string() }), {
    secrets: [],
    training: 'none',
    comesBack: 'newest',
    since: '0.10.0',
  }),
  /** What a till need not read when it starts. It repeats no fact: without it, a till reads everything. */
  shelf: setting(
    'shelf',
    z.looseObject({
      /** The events that were over before this are shelved. */
      before: instant,
      /** But not these, because something in them is reserved or waits for a till. */
      except: z.array(id),
      /** At this revision, no user but those named was of use to a replica. */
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
  /** Every erasure writes it. Reporting copies and backups then get rid of what was deleted. */
  erased: setting('erased', z.looseObject({ at: instant }), {
    secrets: [],
    training: 'none',
    comesBack: 'newest',
    since: '0.10.0',
  }),
  /** What the kiosk allows. Absent until a manager changes it. */
  audience: setting('audience', storedAudienceRules.loose(), {
    version: formatVersions.changes,
    downgrade: ({ reserveLaterForMs, ...older }) => (reserveLaterForMs ? undefined : older),
    secrets: [],
    training: 'none',
    comesBack: 'alone',
    since: '0.10.0',
  }),
  /** The codes that collect orders are made with it. Written once, when the kiosk is first used. */
  collectSecret: setting('collect-secret', z.looseObject({ collectSecret: z.string() }), {
    secrets: ['collectSecret'],
    training: 'none',
    comesBack: 'alone',
    since: '0.10.0',
  }),
  /** The venue's own names for the accounts of its booking lines. */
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
  /** The venue's mail server. From level 5 on it has no password: each till keeps its own. */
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
  /** Where guests reach the kiosk from the internet, without a closing slash. */
  publicAddress: setting('public-address', z.looseObject({ url: z.string() }), {
    secrets: [],
    training: 'none',
    comesBack: 'alone',
    since: '0.11.0',
  }),
  /** The cluster in which the outbox's messages wait. Another id shows that they come from a backup. */
  outbox: setting('outbox', z.looseObject({ clusterId: z.string(), uncertain: z.number().optional() }), {
    secrets: [],
    training: 'none',
    comesBack: 'newest',
    since: '0.10.0',
  }),
  /**
   * Present only in demo data, which is made from `seed` and `asOf`. The sign-in screen may show the passwords of
   * `users`. They are written last, so an empty list means that loading is unfinished.
   */
  demo: setting(
    'demo',
    z.looseObject({
      seed: z.number().int(),
      asOf: instant,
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
  /** Present only in a training's throw-away cluster. Every paper is marked then, and no cash drawer opens. */
  training: setting('training', z.looseObject({ copiedAt: instant }), {
    secrets: [],
    training: 'none',
    comesBack: 'never',
    since: '0.9.0',
  }),
  /** The keys of the API. A revoked key is removed. */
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
  /** Written after a restore, since the cluster itself has forgotten what came after the backup. */
  restored: setting('restored', restoredCluster, { secrets: [], training: 'none', comesBack: 'never' }),
  /** Present while `populate` runs or is interrupted: how many batches of this run are known to be stored. */
  populate: setting('populate', z.looseObject({ run: z.string(), batchesDone: z.number().int().min(0) }), {
    secrets: [],
    training: 'none',
    comesBack: 'newest',
  }),
}
