export { type Aggregate, type Decoded, versionOf } from './aggregate'
export type { StoredCall } from './api'
export { rememberedForMs } from './api'
export type { KioskCollection } from './audience'
export { claimTextsOf } from './claim-texts'
export {
  aloneKey,
  cardDayKey,
  closingHash,
  closingKey,
  type DrawerNumberSeries,
  drawerKey,
  type LateStep,
  movementKey,
  noSeries,
  seriesKey,
  settlementKey,
} from './drawers'
export { formatVersions, releaseFormatVersion } from './format-versions'
export { hasPackedParts } from './group-lines'
export {
  type Claim,
  type LentBlock,
  lentKey,
  type Sequences,
  type StoredBasket,
  type StoredOrder,
  seatLeftFor,
  slotPart,
} from './inventory'
export {
  allKinds,
  defaultNamespace,
  isOfLaterKind,
  keyspace,
  kindAndParts,
  kindOf,
  prefixEnd,
  problemWith,
} from './kinds'
export { type LogQuestion, logsSince } from './logs'
export { type MailFolder, mailKey, outboxKey, type StoredMail } from './mail'
export type { ClosedMonth } from './months'
export { noEvent, type StoredSubscription, textAtMost } from './notifications'
export { claimKey, claimsOf, oldCodeKeys, oldCodePrefix, purchasesOf } from './order-texts'
export type { Division } from './packs'
export type { RefundBatch } from './payments'
export { passwordMark, presenterIn, type User } from './people'
export type { CollectionEnvelope } from './pick-ups'
export { printable } from './printable'
export { type RestoreEpoch, restoreEpochKey } from './recovery'
export type {
  AuditedAction,
  AuditRecord,
  RunningTask,
  StoredLostSale,
  StoredPresence,
  StoredShown,
  StoredTerminal,
} from './terminals'
export type { AggregateTraits } from './traits'
export { planKey } from './venue'
export type { WaitingListEntry } from './waiting'
