import { apiKeyWish, apiTasks, callsPerMinute } from '#shared/api/api-keys'
import { newId } from '#shared/base/ids'
import { isRefusal } from '#shared/contract/refusals'
import { makeApiKey } from '../services/api/keys'
import { systemClock } from '../terminal/clock'
import { withCluster } from './cluster-access'
import { type Command, CommandFailure } from './command'
import { commandActor, commandBook } from './trail'

const problems: Record<string, string> = {
  name: 'api-key takes one name of at most 60 characters.',
  task: `--task wants one of ${apiTasks.join(', ')}.`,
  perMinute: `--per-minute wants a number from 1 to ${callsPerMinute.atMost}.`,
}

export const apiKeyCommand: Command = {
  usage: 'NAME --task TASK [--per-minute N]',
  help: `Makes a key with which a program calls the API, and prints it. It is not shown again.

  --task TASK        what the program may do: ${apiTasks.join(', ')}
  --per-minute N     how many calls each till answers in a minute (${callsPerMinute.usually})`,
  options: { task: { type: 'string' }, 'per-minute': { type: 'string' } },

  async run(invocation) {
    const { positionals, values, flags, io } = invocation
    const { data: wish, error } = apiKeyWish.safeParse({
      keyId: newId(),
      name: positionals.length === 1 ? positionals[0] : undefined,
      task: values.task,
      perMinute: Number(values['per-minute'] ?? callsPerMinute.usually),
    })
    if (!wish) throw new CommandFailure(problems[String(error.issues[0]?.path[0])] ?? error.message, 2)
    const { secret } = await withCluster(invocation, connection =>
      makeApiKey({ connection, book: commandBook(connection), clock: systemClock }, commandActor(), wish),
    ).catch((failure: unknown) => {
      if (!isRefusal(failure, 'EDITED_MEANWHILE') || failure.data.what !== wish.name) throw failure
      throw new CommandFailure(
        `There is a key called "${wish.name}". Choose another name, or revoke it under Admin → Other programs.`,
      )
    })
    io.out(flags.json ? JSON.stringify({ key: secret, ok: true }) : secret)
    return 0
  },
}
