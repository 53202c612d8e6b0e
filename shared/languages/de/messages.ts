import type { Catalogue } from '..'
import { backup } from './backups/messages'
import { finding, rule, term } from './cluster/audit'
import { cluster } from './cluster/messages'
import { thing } from './refusals/things'
import { query } from './reports/messages'
import { start } from './tills/start'

export const messages: Catalogue['messages'] = { backup, cluster, finding, query, rule, start, term, thing }
