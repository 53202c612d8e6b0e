/** Runs in a computer's network namespace, and asks its node agent to restart the node on the computer with the given id. */
import { readAccess } from '../../../cluster/data-folder'
import { followNodeAgent } from '../../../cluster/node-agent'
import { quietLog } from '../log'

const [dataDir = '', id = ''] = process.argv.slice(2)
const { keeper = '' } = (await readAccess(dataDir)) ?? {}
const following = await followNodeAgent({ dataDir, keeper, log: quietLog })
await following.ask('restartNode', id)
await following.close()
