/** Run in a computer's network namespace: has its node agent restart the node of the computer with this id. */
import { readAccess } from '../../../cluster/data-folder'
import { followNodeAgent } from '../../../cluster/node-agent'
import { quietLog } from '../log'

const [dataDir = '', id = ''] = process.argv.slice(2)
const { keeper = '' } = (await readAccess(dataDir)) ?? {}
const following = await followNodeAgent({ dataDir, keeper, log: quietLog })
await following.ask('restartNode', id)
await following.close()
