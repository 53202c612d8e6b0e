import type { Drive, OsDrives } from '../model'
import { native } from './native'

const kernel = (declaration: string) => native('kernel32', declaration)
const getErrorMode = kernel('uint32 __stdcall GetErrorMode()')
const setErrorMode = kernel('uint32 __stdcall SetErrorMode(uint32 mode)')
const getLogicalDrives = kernel('uint32 __stdcall GetLogicalDrives()')
const getDriveType = kernel('uint32 __stdcall GetDriveTypeW(str16 root)')
const getVolumeInformation = kernel(
  'int __stdcall GetVolumeInformationW(str16 root, void *label, uint32 length, void *serial, void *longestName, void *flags, void *format, uint32 formatLength)',
)
const getFreeSpace = kernel(
  'int __stdcall GetDiskFreeSpaceExW(str16 root, void *available, void *total, void *free)',
)
const createFile = kernel(
  'intptr __stdcall CreateFileW(str16 path, uint32 access, uint32 sharing, void *security, uint32 disposition, uint32 flags, intptr template)',
)
const deviceIoControl = kernel(
  'int __stdcall DeviceIoControl(intptr device, uint32 code, void *question, uint32 questionBytes, void *answer, uint32 answerBytes, void *answered, void *overlapped)',
)
const closeHandle = kernel('int __stdcall CloseHandle(intptr handle)')

const noErrorDialogs = 0x1
const driveType = { removable: 2, fixed: 3 }
const [shareReadAndWrite, openExisting, invalidHandle] = [0x3, 3, -1]
const queryStorageProperty = 0x2d_1400
const usbBus = 7

export const drives: OsDrives = {
  async removable() {
    // Otherwise Windows asks for a disk in every empty card reader.
    setErrorMode(getErrorMode() | noErrorDialogs)
    const present = getLogicalDrives()
    if (present === 0) return 'unknown'
    const found: Drive[] = []
    for (const [bit, letter] of [...'ABCDEFGHIJKLMNOPQRSTUVWXYZ'].entries()) {
      if (!(present & (1 << bit)) || !(await isRemovable(`${letter}:`))) continue
      const path = `${letter}:\\`
      if (await hasDisk(path)) found.push({ path, label: await labelOf(path) })
    }
    return found
  },
}

/** Windows reports a USB hard disk as "fixed", so only its bus type distinguishes it from a built-in disk. */
async function isRemovable(drive: string): Promise<boolean> {
  if (drive === process.env.SystemDrive?.toUpperCase()) return false
  const type = await getDriveType.async(`${drive}\\`)
  return type === driveType.removable || (type === driveType.fixed && (await busOf(drive)) === usbBus)
}

async function busOf(drive: string): Promise<number | undefined> {
  // Opening a volume without read or write access does not require administrator rights.
  const device = await createFile.async(`\\\\.\\${drive}`, 0, shareReadAndWrite, null, openExisting, 0, 0)
  if (device === invalidHandle) return undefined
  try {
    // A STORAGE_PROPERTY_QUERY of zeros asks for the STORAGE_DEVICE_DESCRIPTOR, whose `BusType` is at byte 28.
    const [question, answer, answered] = [Buffer.alloc(12), Buffer.alloc(1_024), Buffer.alloc(4)]
    const buffers = [question, question.length, answer, answer.length, answered]
    const isAnswered = await deviceIoControl.async(device, queryStorageProperty, ...buffers, null)
    return isAnswered ? answer.readUInt32LE(28) : undefined
  } finally {
    closeHandle(device)
  }
}

const hasDisk = (root: string) => getFreeSpace.async(root, Buffer.alloc(8), null, null).then(Boolean)

async function labelOf(root: string): Promise<string> {
  const length = 261
  const label = Buffer.alloc(2 * length)
  await getVolumeInformation.async(root, label, length, null, null, null, null, 0)
  return label.toString('utf16le').split('\0')[0] ?? ''
}
