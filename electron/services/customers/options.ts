import type { Uses } from '../../terminal/uses'
import type { Directory } from './directory'

/** Another service provides this when the terminal is wired. */
interface Passwords {
  hash(password: string): Promise<string>
  /** Whether an import made this hash with less work. */
  isQuickHash(passwordHash: string | undefined): boolean
  /** @throws Refusal `SIGN_IN_PAUSED` */
  fits(login: string, passwordHash: string | undefined, password: string): Promise<boolean>
}

export interface CustomersOptions extends Uses<'connection' | 'auditLog' | 'clock' | 'log'> {
  passwords: Passwords
}

/** What the parts of this service share. */
export interface CustomerDependencies extends CustomersOptions {
  /** Reads all customers at the first call. */
  directory(): Promise<Directory>
}
