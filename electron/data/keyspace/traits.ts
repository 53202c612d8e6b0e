/** The properties that the rest of the application needs for each kind of key. The compiler requires them for every kind. */
export interface AggregateTraits<Part extends string = string> {
  /** Whether every till loads all keys of this kind into its replica at startup and keeps them there. */
  kept: boolean
  /**
   * Whether the kind contains a customer's personal data.
   * - `in-key`: the key begins with the username. An export includes these keys, and an erasure deletes them.
   * - `by-own-rule`: `services/customers` has specific code for this kind, or the key expires automatically.
   */
  person: ('username' extends Part ? never : 'nobody') | 'in-key' | 'by-own-rule'
  /** Fields, at any depth, that are never shown, printed or exported. */
  secrets: readonly string[]
  /** The key parts that also appear in the value, as fields with the same names. The audit checks that they match. */
  repeats: readonly Part[]
  /**
   * Which keys are copied for training. With `of-its-events`, the key begins with an event's id. With `by-own-rule`,
   * `services/training` strips something from the value first.
   */
  training: 'none' | 'all' | 'of-its-events' | 'by-own-rule'
  /**
   * How a change to such a key is recovered from the tills' journals after a restore.
   * - `alone`: it is recovered if the key is in the state that the change expected, even if the change's audit record no
   * longer fits its trail.
   * - `with-trail`: it is recovered only together with its audit record, because the accounts are calculated from those
   * records.
   * - `trail`: the kind is part of an audit trail.
   * - `newest`: tills write the key automatically, so a different value does not prevent recovery.
   */
  comesBack: 'never' | 'alone' | 'with-trail' | 'trail' | 'newest'
  /** The keys are attached to a lease, and so expire automatically. */
  onLease?: true
  /** The key's last part is a number padded to this many digits, so that the keys sort numerically. */
  digits?: number
}

/** The traits of a kind whose parts are not known. */
export type AnyTraits = Omit<AggregateTraits, 'person'> & { person: AggregateTraits<never>['person'] }
