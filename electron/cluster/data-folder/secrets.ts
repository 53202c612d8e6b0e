/** Encrypts secrets for storage on disk, if the computer supports it. */
export interface SecretStore {
  /** `file` means that the secrets are not encrypted, so the file must be readable only by its owner. */
  keptBy(): Promise<'system' | 'file'>
  seal(text: string): Promise<string>
  /** @throws if the secret was sealed by another user or on another computer */
  open(sealed: string): Promise<string>
}

/** For a process without a keyring: only the file's permissions protect the secrets. */
export const fileSecrets: SecretStore = {
  keptBy: async () => 'file',
  seal: async text => text,
  open: async sealed => sealed,
}

/** Decrypts a stored secret. One that was encrypted by another user or on another computer is treated as not set. */
export async function unseal(
  stored: { keptBy: 'system' | 'file'; sealed: string } | undefined,
  secrets: SecretStore,
): Promise<string | undefined> {
  if (stored?.keptBy !== 'system') return stored?.sealed
  return (await secrets.keptBy()) === 'system'
    ? secrets.open(stored.sealed).catch(() => undefined)
    : undefined
}
