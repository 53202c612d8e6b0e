/** The test server's only account. Its mailbox receives bounces. */
export const account = {
  user: 'box-office',
  password: 'harbour-lights-9',
  address: 'box-office@example.test',
}

export interface MailServerPaths {
  folder: string
  ports: Record<'starttls' | 'tls' | 'imap', number>
}

/**
 * Exim listens on loopback, requires authentication, accepts mail only for `example.test`, and cannot relay. It rejects
 * `nobody…` permanently and `busy…` temporarily. It accepts mail for `gone…` and then bounces it.
 */
export const eximConfiguration = ({ folder, ports }: MailServerPaths) => `
primary_hostname = mail.example.test
# Otherwise a connection's eleventh message waits for a run of the queue.
smtp_accept_queue_per_connection = 0
qualify_domain = example.test
local_interfaces = 127.0.0.1
daemon_smtp_ports = ${ports.starttls} : ${ports.tls}
tls_on_connect_ports = ${ports.tls}
tls_advertise_hosts = *
tls_certificate = ${folder}/certificate.pem
tls_privatekey = ${folder}/key.pem
spool_directory = ${folder}/spool
log_file_path = ${folder}/%slog
pid_file_path = ${folder}/exim.pid
notifier_socket =
keep_environment =
deliver_drop_privilege = true
host_lookup =
log_selector = +received_recipients
message_size_limit = 1M
acl_smtp_rcpt = recipient

begin acl
recipient:
  deny !authenticated = *
    message = relay not permitted
  deny !domains = example.test
    message = 5.1.2 no such domain
  deny local_parts = ^nobody
    message = 5.1.1 <$local_part@$domain> no such user
  defer local_parts = ^busy
    condition = \${if !exists{${folder}/ready}}
    message = 4.2.1 mailbox busy
  accept

begin routers
gone:
  driver = redirect
  local_parts = ^gone
  allow_fail
  data = :fail: this mailbox was closed
sender:
  driver = accept
  local_parts = ${account.user}
  transport = sender
guests:
  driver = accept
  transport = guests

begin transports
sender:
  driver = appendfile
  directory = ${folder}/sender
  maildir_format
  user = Debian-exim
guests:
  driver = appendfile
  directory = ${folder}/guests
  maildir_format
  envelope_to_add
  user = Debian-exim

begin authenticators
plain:
  driver = plaintext
  public_name = PLAIN
  server_prompts = :
  server_condition = \${if and{{eq{$auth2}{${account.user}}}{eq{$auth3}{${account.password}}}}}
`

/** Dovecot serves the sender's mailbox on loopback, with STARTTLS. */
export const dovecotConfiguration = ({ folder, ports }: MailServerPaths) => `
protocols = imap
listen = 127.0.0.1
base_dir = ${folder}/dovecot
state_dir = ${folder}/dovecot
log_path = ${folder}/dovecot.log
ssl_cert = <${folder}/certificate.pem
ssl_key = <${folder}/key.pem
mail_location = maildir:${folder}/sender
first_valid_uid = 1
auth_failure_delay = 0
passdb {
  driver = static
  args = password=${account.password} nodelay=y
}
userdb {
  driver = static
  args = uid=Debian-exim gid=Debian-exim home=${folder}
}
service imap-login {
  chroot =
  inet_listener imap {
    port = ${ports.imap}
  }
  inet_listener imaps {
    port = 0
  }
}
service anvil {
  chroot =
}
`
