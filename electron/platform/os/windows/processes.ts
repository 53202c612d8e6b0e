import type { Processes } from '../model'
import { filled, koffi, native } from './native'

const querySystem = native(
  'ntdll',
  'int32 __stdcall NtQuerySystemInformation(int32 kind, void *list, uint32 size, _Out_ uint32 *needed)',
)
const tcpTable = native(
  'iphlpapi',
  'uint32 __stdcall GetExtendedTcpTable(void *table, _Inout_ uint32 *size, int sort, uint32 family, int kind, uint32 zero)',
)

const processInformation = 5
/** Offsets in SYSTEM_PROCESS_INFORMATION on 64-bit Windows. */
const entry = { next: 0, threads: 4, createdAt: 32, nameBytes: 56, name: 64, pid: 80 }

const [ipv4, socketsWithPid] = [2, 5]
/** Offsets in MIB_TCPROW_OWNER_PID. The rows come after a row count. */
const row = { port: 8, pid: 20, size: 24 }

/** Reads the list of all processes. Unlike opening a process, this needs no rights over it. */
function lookUp(pid: number): { startedAt: string; name: string } | 'ended' | 'unknown' {
  const list = filled((buffer, size) => querySystem(processInformation, buffer, buffer.length, size))
  if (!list) return 'unknown'
  for (let at = 0, next = 1; next !== 0; at += next) {
    next = list.readUInt32LE(at + entry.next)
    if (list.readUInt32LE(at + entry.pid) !== pid || list.readUInt32LE(at + entry.threads) === 0) continue
    const nameAt = Number(list.readBigUInt64LE(at + entry.name) - koffi().address(list))
    return {
      startedAt: String(list.readBigUInt64LE(at + entry.createdAt)),
      name: list.toString('utf16le', nameAt, nameAt + list.readUInt16LE(at + entry.nameBytes)),
    }
  }
  return 'ended'
}

export const processes: Processes = {
  async find(pid) {
    const found = lookUp(pid)
    return typeof found === 'string' ? found : { startedAt: found.startedAt }
  },
  async portHolder(port) {
    const table = filled((buffer, size) => tcpTable(buffer, size, 0, ipv4, socketsWithPid, 0))
    for (let n = 0; table && n < table.readUInt32LE(0); n++) {
      const at = 4 + n * row.size
      if (table.readUInt16BE(at + row.port) !== port) continue
      const pid = table.readUInt32LE(at + row.pid)
      // A socket that is closing belongs to the idle process, whose id is zero.
      const found = pid === 0 ? 'unknown' : lookUp(pid)
      if (typeof found !== 'string') return { pid, name: found.name }
    }
    return 'unknown'
  },
  leakedDescriptors: () => [],
  // A hidden child already has its own console. A detached child would not exit with its parent.
  detachesFromConsole: false,
  resume() {},
}
