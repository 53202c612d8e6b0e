/** Encrypts secrets for storage on disk, if the computer can. */
export interface SecretStore {
  /** `file` means unencrypted: anyone who can read the file has the secrets, so only its owner may read it. */
  keptBy(): Promise<'system' | 'file'>
  seal(text: string): Promise<string>
  /** @throws when another person or another computer sealed it */
  open(sealed: string): Promise<string>
}

/** For a process without a keyring: only the file's permissions protect the secrets. */
export const fileSecrets: SecretStore = {
  keptBy: async () => 'file',
  seal: async text => text,
  open: async sealed => sealed,
}
