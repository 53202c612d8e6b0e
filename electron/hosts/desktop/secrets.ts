import { app, safeStorage } from 'electron'
import { fileSecrets, type SecretStore } from '../../cluster/data-folder'
import { platform } from '../../platform/os'

interface Keyring {
  isAvailable(): boolean | Promise<boolean>
  encrypt(text: string): Buffer | Promise<Buffer>
  decrypt(sealed: Buffer): string | Promise<string>
}

/** Electron 42 added the asynchronous functions, which can also read data written by the older ones. */
async function keyring(): Promise<Keyring> {
  await app.whenReady()
  if (typeof safeStorage.encryptStringAsync === 'function')
    return {
      isAvailable: () => safeStorage.isAsyncEncryptionAvailable(),
      encrypt: text => safeStorage.encryptStringAsync(text),
      decrypt: async sealed => (await safeStorage.decryptStringAsync(sealed)).result,
    }
  return {
    isAvailable: () => safeStorage.isEncryptionAvailable(),
    encrypt: text => safeStorage.encryptString(text),
    decrypt: sealed => safeStorage.decryptString(sealed),
  }
}

/** Without a system keyring, Electron would use a publicly known password, so the secrets are then stored unencrypted. */
export const systemSecrets: SecretStore = {
  async keptBy() {
    const system = await keyring()
    return (await system.isAvailable()) && !(await isKeyKnown(system)) ? 'system' : 'file'
  },
  async seal(text) {
    if ((await systemSecrets.keptBy()) === 'file') return fileSecrets.seal(text)
    return (await (await keyring()).encrypt(text)).toString('base64')
  },
  open: async sealed => (await keyring()).decrypt(Buffer.from(sealed, 'base64')),
}

/** On Linux without a keyring, Chromium falls back to a publicly known password and prefixes its output with `v10`. */
async function isKeyKnown({ encrypt }: Keyring): Promise<boolean> {
  if (platform.name !== 'linux') return false
  if (safeStorage.getSelectedStorageBackend() === 'basic_text') return true
  return (await encrypt('probe')).toString('latin1').startsWith('v10')
}

/**
 * Chromium names its keyring entry after the application shortly before the `ready` event. Up to 0.10.0, a checkout ran
 * under the name "Electron", so its secrets can only be decrypted with the entry of that name.
 */
export function keepKeyringEntry(): void {
  if (app.isPackaged) return
  const name = app.getName()
  app.setName('Electron')
  app.once('ready', () => app.setName(name))
}
