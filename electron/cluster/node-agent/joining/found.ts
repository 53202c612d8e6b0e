import { randomUUID } from 'node:crypto'
import { hostname } from 'node:os'
import { join } from 'node:path'
import { drawPorts } from '../../etcd/local'
import { readOrDrawCluster } from '../../etcd/local/cluster-file'
import { identityIn, writeRecord } from '../record'
import { generationOf, type Roster, type RosterEntry } from '../rules/roster'
import { type Joined, joinedIn } from './join'

/** Writes the first roster for a venue whose embedded cluster has one node. That node keeps its ports and its data. */
export async function foundVenue(
  dataDir: string,
  namespace: string,
  till: Pick<RosterEntry, 'till' | 'name'>,
): Promise<Joined> {
  const [node, ...others] = (await readOrDrawCluster(dataDir, 1)).nodes
  if (!node?.memberId || others.length > 0) throw new Error('The embedded cluster must have one node.')
  const houseId = randomUUID()
  const keeper = `computers/${houseId.slice(-12)}`
  const folder = join(dataDir, keeper)
  const { id } = await identityIn(folder)
  const [door = 0] = await drawPorts(1)
  const ports = { door, client: node.clientPort, peer: node.peerPort }
  const begun = { number: 1, at: new Date().toISOString(), token: randomUUID() }
  const roster: Roster = {
    houseId,
    namespace,
    isOnNetwork: false,
    computers: { [id]: { edition: 0, host: hostname(), ports, rank: 0, ...till } },
    keepsData: { [id]: { edition: 0, is: true } },
    struck: [],
    generation: generationOf(begun, { computer: id, memberId: node.memberId }),
  }
  await writeRecord(folder, { v: 1, roll: roster, reached: {}, lastHeard: {}, adopts: node.name })
  return joinedIn(keeper, roster)
}
