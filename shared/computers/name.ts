/** What people call a computer: its till's name, or else its till's number and its name in the network. */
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
