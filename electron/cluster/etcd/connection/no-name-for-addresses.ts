/*
 * TLS allows no IP address as a server name (RFC 6066, 3), and Node 25 and later refuse to send one. grpc-js 1.14 sends
 * its host whatever that is, and etcd3 signs in over a channel that takes no options. So this file corrects the call
 * that both end in, for the whole process. Node then checks the certificate against `host`.
 */
import { isIP } from 'node:net'
import tls, { type ConnectionOptions } from 'node:tls'

const { connect } = tls

tls.connect = (...args: unknown[]) => {
  const { servername, ...options } = Object(args[0]) as ConnectionOptions
  if (servername && isIP(servername) && servername === options.host) args[0] = options
  return Reflect.apply(connect, tls, args)
}
