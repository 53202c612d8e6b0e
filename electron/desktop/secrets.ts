import { app, safeStorage } from 'electron'
import { fileSecrets, type SecretKeeper } from '../data-folder'

/**
 * Encrypts with the system's keyring. Without a keyring, Electron would use a publicly known password, so the secrets
 * are then stored unencrypted in the file.
 */
export const systemSecrets: SecretKeeper = {
  async keptBy() {
    await app.whenReady()
    const isPlain = process.platform === 'linux' && safeStorage.getSelectedStorageBackend() === 'basic_text'
    return safeStorage.isEncryptionAvailable() && !isPlain ? 'system' : 'file'
  },
  async seal(text) {
    if ((await systemSecrets.keptBy()) === 'file') return fileSecrets.seal(text)
    return safeStorage.encryptString(text).toString('base64')
  },
  async open(sealed) {
    await app.whenReady()
    return safeStorage.decryptString(Buffer.from(sealed, 'base64'))
  },
}
