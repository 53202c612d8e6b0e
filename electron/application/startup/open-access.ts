import { hostname } from 'node:os'
import { join } from 'node:path'
import { fileSecrets, keptIn, readAccess, removeAccess, writeAccess } from '../../cluster/data-folder'
import type { NodeAgent } from '../../cluster/node-agent'
import { defaultNamespace } from '../../data/keyspace'
import { createAccess, type TillAccessService } from '../../services/tills/access'
import type { Services } from '../capabilities'
import type { AppOptions } from './options'

/** This service shows and changes which cluster the terminal uses. It works even while the cluster refuses the terminal. */
export function openAccess(
  options: AppOptions,
  services: () => Services | undefined,
  ownNodeAgent = (): NodeAgent | undefined => undefined,
): TillAccessService {
  const { dataDir, folder = '', secrets = fileSecrets, log } = options
  const { endpoints = [], namespace = defaultNamespace, credentials, hosts, keeper } = options
  const ownDir = join(dataDir, folder)
  const { clusterSeen, terminalId } = keptIn(ownDir)
  const { folderId } = keptIn(dataDir)
  return createAccess({
    inUse: { endpoints, namespace, credentials, hosts, keeper },
    dataDir,
    folder,
    ownNodeAgent,
    log,
    clusterId: async () => services()?.replica.epoch ?? clusterSeen.read(),
    name: `${hostname()}:${dataDir}`,
    folderId,
    async till() {
      const id = await terminalId.read()
      return id === undefined
        ? undefined
        : { terminalId: id, folder: `${hostname()}:${ownDir}`, folderId: await folderId() }
    },
    ownCode: () => services()?.invitations.state().invitation?.code,
    store: {
      read: () => readAccess(dataDir),
      write: (wanted, below) => writeAccess(dataDir, wanted, below, secrets),
      remove: () => removeAccess(dataDir),
      secretsKeptBy: secrets.keptBy,
    },
  })
}
