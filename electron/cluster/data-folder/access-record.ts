import { join } from 'node:path'
import { z } from 'zod'
import { readJsonFile, writeJsonFile } from '../../platform/files/json-file'
import { rename, rm } from '../../platform/os/file-system'
import { AccessFailure, type ClusterAccess, type Credentials } from '../etcd/access/model'
import { fileSecrets, type SecretStore } from './secrets'

const secretPart = z.strictObject({ key: z.string().optional(), password: z.string().optional() })

const accessRecord = z.looseObject({
  v: z.literal(1),
  endpoints: z.array(z.string()).min(1),
  namespace: z.string().optional(),
  /** The subfolder of the data folder that contains this terminal's files for the cluster. */
  folder: z.string(),
  authority: z.string().optional(),
  certificate: z.string().optional(),
  username: z.string().optional(),
  /** Every address at which the inviting computer has been found. Undefined if no till invited this one. */
  hosts: z.array(z.string()).optional(),
  /** The subfolder of this computer's node agent, if the venue's computers form the cluster. */
  keeper: z.string().optional(),
  /** The key and the password, as JSON. */
  secrets: z.looseObject({ keptBy: z.enum(['system', 'file']), sealed: z.string() }),
})

/** `access.json`: the external cluster that a terminal uses when it is started without endpoints. */
export type AccessRecord = z.infer<typeof accessRecord>

const pathIn = (dataDir: string) => join(dataDir, 'access.json')
const asideIn = (dataDir: string) => join(dataDir, 'access-before-restore.json')

/** @throws AccessFailure if the file exists but is invalid */
export async function readAccess(dataDir: string): Promise<AccessRecord | undefined> {
  try {
    return await readJsonFile(pathIn(dataDir), accessRecord)
  } catch (error) {
    throw new AccessFailure(
      `${pathIn(dataDir)} cannot be read. Restore it, or delete it to use this computer’s own cluster.`,
      { cause: error },
    )
  }
}

/**
 * Writes `access.json` so that only its owner can read it. Secrets are encrypted if the computer has a keyring. An
 * invited till's key is the exception, because commands and the browser host cannot open the keyring, and users have no
 * copy of the key to pass as a flag.
 */
export async function writeAccess(
  dataDir: string,
  { endpoints, namespace, hosts, keeper, credentials = {} }: ClusterAccess,
  folder: string,
  keyring: SecretStore,
): Promise<void> {
  const secrets = hosts || keeper ? fileSecrets : keyring
  const { key, password, ...open } = credentials
  const sealed = await secrets.seal(JSON.stringify({ key, password }))
  const record = {
    v: 1,
    endpoints,
    namespace,
    hosts,
    keeper,
    folder,
    ...open,
    secrets: { keptBy: await secrets.keptBy(), sealed },
  }
  await writeJsonFile(pathIn(dataDir), record)
}

export function removeAccess(dataDir: string): Promise<void> {
  return rm(pathIn(dataDir), { force: true })
}

/** Like `removeAccess`, but keeps the file under another name. @returns its path */
export async function putAccessAside(dataDir: string): Promise<string> {
  await rename(pathIn(dataDir), asideIn(dataDir))
  return asideIn(dataDir)
}

/** An invited till's access settings, as saved by `putAccessAside`. */
export async function accessBeforeRestore(dataDir: string) {
  const record = await readJsonFile(asideIn(dataDir), accessRecord)
  if (!record?.hosts) return undefined
  const credentials = await credentialsOf(dataDir, record, fileSecrets)
  return { ...record, credentials, forget: () => rm(asideIn(dataDir)) }
}

/** How a terminal reaches its cluster, and which subfolder of the data folder has its files for that cluster. */
export interface AccessInUse extends ClusterAccess {
  folder: string
}

/**
 * Returns the given access settings, or the saved settings if no endpoints are given. Any endpoints that are given count
 * as another route to the saved cluster, so the terminal keeps its subfolder.
 * @throws AccessFailure if the secrets cannot be decrypted here
 */
export async function accessInUse(
  dataDir: string,
  given: ClusterAccess,
  secrets: SecretStore = fileSecrets,
): Promise<AccessInUse> {
  const record = await readAccess(dataDir)
  if (!record || given.endpoints.length > 0) return { ...given, folder: record?.folder ?? '' }
  const { endpoints, namespace, hosts, keeper, folder } = record
  const saved = await credentialsOf(dataDir, record, secrets)
  // Releases up to 0.10.0 also stored an invited till's key in the keyring.
  if (hosts && record.secrets.keptBy === 'system')
    await writeAccess(dataDir, { endpoints, namespace, hosts, credentials: saved }, folder, secrets)
  const credentials = { ...saved, ...given.credentials }
  return { endpoints, namespace: given.namespace ?? namespace, hosts, keeper, folder, credentials }
}

async function credentialsOf(
  dataDir: string,
  { authority, certificate, username, hosts, secrets: { keptBy, sealed } }: AccessRecord,
  secrets: SecretStore,
): Promise<Credentials> {
  const keeper = keptBy === 'file' ? fileSecrets : secrets
  try {
    if (keptBy !== (await keeper.keptBy())) throw new Error('This process has no keyring')
    return { authority, certificate, username, ...secretPart.parse(JSON.parse(await keeper.open(sealed))) }
  } catch (error) {
    throw new AccessFailure(
      `The password and key in ${pathIn(dataDir)} can only be read by the desktop application, run by the user who saved them: ` +
        (hosts
          ? 'start the application once, then try again.'
          : 'use --endpoints and the related flags listed by --help.'),
      { cause: error },
    )
  }
}
