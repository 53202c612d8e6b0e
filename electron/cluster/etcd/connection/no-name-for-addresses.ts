/*
 * TLS does not allow an IP address as a server name (RFC 6066, 3), and Node 25 and later refuse to send one. grpc-js 1.14
 * sends its host as the server name anyway, and etcd3 signs in over a channel that accepts no options. This file
 * therefore applies a process-wide patch to the underlying call that both libraries use. Node then checks the certificate
 * against `host`.
 */
import { isIP } from 'node:net'
import tls, { type ConnectionOptions } from 'node:tls'

const { connect } = tls

tls.connect = (...args: unknown[]) => {
  const { servername, ...options } = Object(args[0]) as ConnectionOptions
  if (servername && isIP(servername) && servername === options.host) args[0] = options
  return Reflect.apply(connect, tls, args)
}
