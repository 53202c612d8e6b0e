import { apiKeyRequest, apiTasks, callsPerMinute, unpaidShare } from '#shared/api/api-keys'
import { newId } from '#shared/base/ids'
import { isRefusal } from '#shared/contract/refusals'
import { formatVersions } from '../../data/keyspace'
import { systemClock } from '../../platform/clock'
import { makeApiKey } from '../../services/api/keys'
import { reachesNow } from '../../terminal/format-version'
import { withCluster } from './cluster-access'
import { type CliCommand, CommandFailure } from './command'
import { commandActor, commandAuditLog } from './trail'

const problems: Record<string, string> = {
  name: 'api-key takes one name of up to 60 characters.',
  task: `--task must be one of ${apiTasks.join(', ')}.`,
  perMinute: `--per-minute must be a number from 1 to ${callsPerMinute.atMost}.`,
  sharePercent: '--share must be a number from 1 to 100.',
}

export const apiKeyCommand: CliCommand = {
  usage: 'NAME --task TASK [--per-minute N] [--share N]',
  help: `Creates an API key and prints it. The key is shown only once.

  --task TASK        the integration's purpose: ${apiTasks.join(', ')}
  --per-minute N     the number of requests allowed per minute at each till (${callsPerMinute.usually})
  --share N          the percentage of an event's seats that a sell key may hold without payment (${unpaidShare.usually})`,
  options: { task: { type: 'string' }, 'per-minute': { type: 'string' }, share: { type: 'string' } },

  async run(invocation) {
    const { positionals, values, flags, io } = invocation
    const { data: request, error } = apiKeyRequest.safeParse({
      keyId: newId(),
      name: positionals.length === 1 ? positionals[0] : undefined,
      task: values.task,
      perMinute: Number(values['per-minute'] ?? callsPerMinute.usually),
      ...(values.share !== undefined && { sharePercent: Number(values.share) }),
    })
    if (!request) throw new CommandFailure(problems[String(error.issues[0]?.path[0])] ?? error.message, 2)
    if (request.sharePercent && request.task !== 'sell')
      throw new CommandFailure('--share can only be used with --task sell.', 2)
    const { secret } = await withCluster(invocation, async connection => {
      if (request.task === 'sell' && (await reachesNow(connection, formatVersions.changes)))
        request.sharePercent ??= unpaidShare.usually
      return makeApiKey(
        { connection, auditLog: commandAuditLog(connection), clock: systemClock },
        commandActor(),
        request,
      )
    }).catch((failure: unknown) => {
      if (!isRefusal(failure, 'EDITED_MEANWHILE') || failure.data.what !== request.name) throw failure
      throw new CommandFailure(
        `A key called "${request.name}" already exists. Choose another name, or revoke that key under Admin → Integrations.`,
      )
    })
    io.out(flags.json ? JSON.stringify({ key: secret, ok: true }) : secret)
    return 0
  },
}
