import { backup } from './backups/messages'
import { finding, rule, term } from './cluster/audit'
import { cluster } from './cluster/messages'
import { thing } from './refusals/things'
import { query } from './reports/messages'
import { start } from './tills/start'

/** Messages that the core identifies by code. Commands and the API print the English text, so scripts may depend on it. */
export const messages = { backup, cluster, finding, query, rule, start, term, thing }
