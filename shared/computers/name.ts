/** A computer's display name: its till's name, falling back to the till number and host name. */
export function computerName({
  host,
  till,
  name,
}: {
  host: string
  till?: string | undefined
  name?: string | undefined
}): string {
  if (till === undefined) return host
  return name !== undefined && name !== till ? name : `${till} (${host})`
}
