/** Puts a text in single quotes for a shell, unless it is safe without them. */
const quoted = (text: string) => (/^[\w./:@%+-]+$/.test(text) ? text : `'${text.replaceAll("'", `'\\''`)}'`)

/** The commands with which an etcd administrator grants a till exactly the rights that it needs. */
export function roleCommands(namespace: string, username: string): string {
  const [prefix, user] = [quoted(namespace), quoted(username)]
  return [
    'etcdctl role add box-office',
    `etcdctl role grant-permission box-office readwrite ${prefix} --prefix=true`,
    `etcdctl user add ${user}`,
    `etcdctl user grant-role ${user} box-office`,
  ].join('\n')
}
