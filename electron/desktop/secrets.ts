import { app, safeStorage } from 'electron'
import { fileSecrets, type SecretKeeper } from '../data-folder'

/**
 * Encrypts with the system's keyring. Without a keyring, Electron would use a publicly known password, so the secrets
 * are then stored unencrypted in the file.
 */
export const systemSecrets: SecretKeeper = {
  async keptBy() {
    await app.whenReady()
    return (await safeStorage.isAsyncEncryptionAvailable()) && !(await isKeyKnown()) ? 'system' : 'file'
  },
  async seal(text) {
    if ((await systemSecrets.keptBy()) === 'file') return fileSecrets.seal(text)
    return (await safeStorage.encryptStringAsync(text)).toString('base64')
  },
  async open(sealed) {
    await app.whenReady()
    return (await safeStorage.decryptStringAsync(Buffer.from(sealed, 'base64'))).result
  },
}

/** On Linux, Chromium falls back to its public password when no keyring answers, and then begins its result with `v10`. */
async function isKeyKnown(): Promise<boolean> {
  if (process.platform !== 'linux') return false
  if (safeStorage.getSelectedStorageBackend() === 'basic_text') return true
  return (await safeStorage.encryptStringAsync('probe')).toString('latin1').startsWith('v10')
}
