import { type LogLine, logLine } from '#shared/logs/log-lines'

/** Apart from time, level, action and message, only these fields leave a till. New fields stay local unless listed here. */
const detailFields = [
  'error.message',
  'event.reason',
  'order.id',
  'server.address',
  'service.node.name',
  'url.path',
]

/** Keeps a response well below etcd's request size limit. */
const charactersAtMost = 300

const eMailAddress = /[^\s<>@]{1,64}@[^\s<>]+/g
/** Parsers and servers quote their input. This matches from the first quotation mark to the last. */
const quotation = /".*"/s

const withoutPeople = (text: unknown) =>
  String(text ?? '')
    .replace(quotation, '"…"')
    .replace(eMailAddress, '…@…')
    .slice(0, charactersAtMost)

/**
 * Reduces a log line to the fields that are allowed to leave the till. Secrets have already been removed.
 * @returns undefined if the line is truncated or below the `info` level
 */
export function sharedLine(text: string): LogLine | undefined {
  const fields = fieldsOf(text)
  const level = fields['log.level']
  return logLine.safeParse({
    at: fields['@timestamp'],
    level: level === 'fatal' ? 'error' : level,
    action: withoutPeople(fields['event.action']),
    message: withoutPeople(fields.message),
    detail: withoutPeople(detailFields.flatMap(name => fields[name] ?? []).join(' · ')),
  }).data
}

function fieldsOf(text: string): Record<string, unknown> {
  try {
    return JSON.parse(text) ?? {}
  } catch {
    return {}
  }
}
