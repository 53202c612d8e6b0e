/** Wraps a string in single quotes for the shell, unless it is safe without them. */
const quoted = (text: string) => (/^[\w./:@%+-]+$/.test(text) ? text : `'${text.replaceAll("'", `'\\''`)}'`)

/** The commands that an etcd administrator runs to grant a till exactly the permissions it needs. */
export function roleCommands(namespace: string, username: string): string {
  const [prefix, user] = [quoted(namespace), quoted(username)]
  return [
    'etcdctl role add box-office',
    `etcdctl role grant-permission box-office readwrite ${prefix} --prefix=true`,
    `etcdctl user add ${user}`,
    `etcdctl user grant-role ${user} box-office`,
  ].join('\n')
}
