import { hash as hashOf } from 'node:crypto'
import { once } from 'node:events'
import type { Signed, SigningDeviceKind } from '#shared/signing/signing'

/** The data to sign. A certified device keeps its own counter and clock, and needs only the hash. */
export interface ToSign {
  terminalId: string
  hash: string
  at: string
  lastCounter: number
}

export interface SigningDevice {
  /** Rejects if the device cannot sign, and does so no later than when `signal` aborts. */
  sign(what: ToSign, signal: AbortSignal): Promise<Signed>
}

export const signingDevices: Record<SigningDeviceKind, SigningDevice> = {
  // The stand-in has no secret: its signature is a checksum that anyone can calculate.
  'stand-in': {
    async sign({ terminalId, hash, at, lastCounter }) {
      const [serial, counter] = [`STAND-IN-${terminalId}`, lastCounter + 1]
      const value = hashOf('sha256', [serial, counter, at, hash].join('\n'))
      return { serial, counter, value, hasLegalValue: false }
    },
  },
  'silent-stand-in': {
    async sign(_what, signal) {
      if (!signal.aborted) await once(signal, 'abort')
      throw signal.reason
    },
  },
}
