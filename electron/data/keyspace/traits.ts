/** What the rest of the application must know of a kind of key. No kind compiles without it. */
export interface AggregateTraits<Part extends string = string> {
  /** Every till keeps all keys of the kind in its replica, from its start on. */
  kept: boolean
  /**
   * Whether the kind has a customer's personal data.
   * - `in-key`: the key begins with the username. An export has these keys, and an erasure deletes them.
   * - `by-own-rule`: `services/customers` has code for this kind, or the key ends by itself.
   */
  person: ('username' extends Part ? never : 'nobody') | 'in-key' | 'by-own-rule'
  /** Fields, at any depth, that are never shown, printed or exported. */
  secrets: readonly string[]
  /** The parts of the key that the value repeats in fields of the same names. The audit compares them. */
  repeats: readonly Part[]
  /**
   * Which keys a training copies. With `of-its-events`, the key begins with an event's id. With `by-own-rule`,
   * `services/training` takes something out of the value first.
   */
  training: 'none' | 'all' | 'of-its-events' | 'by-own-rule'
  /**
   * How a change of such a key comes back from the tills' journals after a restore.
   * - `alone`: if the key is as the change found it, even where the change's audit record no longer fits its trail.
   * - `with-trail`: only together with its audit record, because the books are added up from those.
   * - `trail`: the kind is a part of an audit trail.
   * - `newest`: tills write the key by themselves, so another value keeps no change from coming back.
   */
  comesBack: 'never' | 'alone' | 'with-trail' | 'trail' | 'newest'
  /** The keys hang on a lease, and so end by themselves. */
  onLease?: true
  /** The key's last part is a number of this many digits, so that keys sort as the numbers do. */
  digits?: number
}

/** The traits of a kind whose parts are not known. */
export type AnyTraits = Omit<AggregateTraits, 'person'> & { person: AggregateTraits<never>['person'] }
