import { type LogLine, logLine } from '#shared/logs/log-lines'

/** Only these fields leave a till, beside time, level, action and message. A new field stays at home unless it is listed. */
const detailFields = [
  'error.message',
  'event.reason',
  'order.id',
  'server.address',
  'service.node.name',
  'url.path',
]

/** Keeps an answer far below the size of one request to etcd. */
const charactersAtMost = 300

const eMailAddress = /[^\s<>@]{1,64}@[^\s<>]+/g
/** Parsers and servers quote what they were given, from the first quotation mark to the last. */
const quotation = /".*"/s

const withoutPeople = (text: unknown) =>
  String(text ?? '')
    .replace(quotation, '"…"')
    .replace(eMailAddress, '…@…')
    .slice(0, charactersAtMost)

/**
 * What may leave the till of a line of its log file, which has no secrets already.
 * @returns undefined for a torn line, or one below the level `info`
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
