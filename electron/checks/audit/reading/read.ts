/** A decoded value, as read from the keyspace. */
export interface DecodedRecord<Value> {
  key: string
  /** The parts of the key, decoded. */
  parts: readonly string[]
  /** The value as it is stored. */
  text: string
  value: Value
  createRevision: number
  leaseId: string | undefined
}
