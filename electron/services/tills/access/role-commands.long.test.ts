import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { delimiter, join } from 'node:path'
import { afterEach, beforeEach, expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import { roleCommands } from '#shared/tills/role-commands'
import { connect } from '../../../cluster/etcd/connection'
import { put } from '../../../cluster/etcd/txn'
import { runTool } from '../../../platform/os/run-tool'
import { folderOfEtcdctl } from '../../../tools/testing/etcdctl'
import { launchApp } from '../../../tools/testing/launched-app'
import { quietLog } from '../../../tools/testing/log'
import { demandSignIn, root, startSecuredNode } from '../../../tools/testing/secured-node'
import { cash, newSale, seats } from '../../../tools/testing/terminal'
import { openSmallVenue } from '../../../tools/testing/venue'

let folder: string
beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'role-commands-'))
})
afterEach(() => rm(folder, { recursive: true }))

it('sells as the user created by the displayed commands, who can access only that venue’s keys', async () => {
  await using node = await startSecuredNode()
  await using _ = await demandSignIn(node, {})
  const namespace = "King's House/"
  const credentials = { username: 'till', password: 'secret' }

  // Runs the commands as a user would paste them. The wrapper answers etcdctl's password prompt.
  const answered =
    'etcdctl() { echo secret | command etcdctl "$@" $([ "$1 $2" = "user add" ] && echo --interactive=false); }'
  await runTool('sh', ['-ec', `${answered}\n${roleCommands(namespace, credentials.username)}`], {
    environment: {
      PATH: [await folderOfEtcdctl(folder), process.env.PATH].join(delimiter),
      ETCDCTL_ENDPOINTS: node.endpoint,
      ETCDCTL_USER: `${root.username}:${root.password}`,
    },
  })

  const reach = { endpoints: [node.endpoint], credentials }
  const own = connect({ ...reach, namespace, seed: '', log: quietLog })
  await openSmallVenue(own)
  own.close()
  {
    await using till = await launchApp(join(folder, 'till'), { ...reach, namespace })
    await till.page.session.setUp({
      operationId: newId(),
      username: 'ines',
      name: 'Ines',
      password: 'a long password',
    })
    const sale = newSale()
    await till.page.selling.hold({ ...sale, wanted: seats(0) })
    const { order } = await till.page.selling.commit({ ...sale, payments: cash(40_00) })
    expect(order.status).toBe('sold')
    // This user is only allowed to sell, so the till offers no backups.
    for await (const state of await till.page.backups.state()) if (state.isForbidden) break
  }

  const neighbour = connect({ ...reach, namespace: "King's Head/", seed: '', log: quietLog })
  const denied = { reason: 'permission-denied' }
  await expect(neighbour.get('order:1')).rejects.toMatchObject(denied)
  await expect(neighbour.txn({ compare: [], success: [put('order:1', 'sold')] })).rejects.toMatchObject(
    denied,
  )
  neighbour.close()
})
