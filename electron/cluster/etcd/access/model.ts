/** A till's credentials for a cluster. Certificates and keys are PEM. */
export interface Credentials {
  /** The authorities trusted to sign the nodes' certificates. Default: the authorities that the computer trusts. */
  authority?: string | undefined
  /** This till's client certificate; `key` is its private key. */
  certificate?: string | undefined
  key?: string | undefined
  username?: string | undefined
  password?: string | undefined
}

/** How a till reaches its cluster. */
export interface ClusterAccess {
  /** `http://host:port` or `https://host:port`. If empty, the till runs its own cluster. */
  endpoints: readonly string[]
  /** The prefix of every key. Default: the application's namespace. */
  namespace?: string | undefined
  credentials?: Credentials | undefined
  /** For an invited till: every address and name ever known for the computer that runs the nodes. */
  hosts?: readonly string[] | undefined
  /**
   * The subfolder of this computer's node agent, which has the current endpoints. Set if the venue's computers form the
   * cluster.
   */
  keeper?: string | undefined
}

/** The access settings are unusable. The message explains why in one sentence. */
export class AccessFailure extends Error {
  override readonly name = 'AccessFailure'
}
