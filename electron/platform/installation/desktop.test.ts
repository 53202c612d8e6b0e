import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { writeScript } from '../../cluster/etcd/local/obtain/stand-ins'
import { runDesktop } from './desktop'

/** Runs a fake Electron that prints these lines and exits. e2e/desktop starts the real one. */
async function afterSaying(lines: string[], status: number) {
  const folder = mkdtempSync(join(tmpdir(), 'desktop-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const program = writeScript(join(folder, 'electron'), "cat >&2 <<'END'", ...lines, 'END', `exit ${status}`)
  const write = vi.spyOn(process.stderr, 'write').mockReturnValue(true)
  try {
    const outcome = await runDesktop(program, [], 'do this.')
    return { outcome, shown: write.mock.calls.map(([text]) => String(text).trimEnd()) }
  } finally {
    write.mockRestore()
  }
}

describe.skipIf(process.platform === 'win32')('Electron’s output (Windows cannot run shell scripts)', () => {
  it('is shown, except for its errors about D-Bus', async () => {
    const noise = [
      '[71:0104/150412.118:ERROR:dbus/bus.cc:408] Failed to connect to the bus',
      '[71:0104/150412.119:ERROR:dbus/object_proxy.cc:573] Failed to call method',
    ]
    const real = [
      '[71:0104/150412.120:ERROR:net/socket.cc:1] no route to dbus/bus.cc',
      '[71:0104/150412.121:FATAL:dbus/bus.cc:1245] D-Bus connection was disconnected',
      'The data folder cannot be written.',
    ]
    expect(await afterSaying([...noise, ...real], 0)).toEqual({ outcome: 0, shown: real })
  })

  it.each([
    [
      'electron: error while loading shared libraries: libnss3.so: cannot open',
      /libnss3\.so is missing.*install/,
    ],
    [
      '[7:0104/1.2:FATAL:sandbox/linux/suid/client/setuid_sandbox_host.cc:166] …',
      /sandbox.*window, do this\.$/,
    ],
    [
      '[7:0104/1.2:ERROR:ozone_platform_x11.cc:250] Missing X server or $DISPLAY',
      /DISPLAY.*graphical desktop/,
    ],
  ])('leads to a suggested fix, without a retry: %s', async (line, remedy) => {
    expect(await afterSaying([line], 127)).toEqual({ outcome: expect.stringMatching(remedy), shown: [line] })
  })

  it('appears twice if the cause is unknown, because of the retry without graphics acceleration', async () => {
    expect(await afterSaying(['Something else'], 3)).toEqual({
      outcome: expect.stringMatching(/^Electron exited with status 3\./),
      shown: ['Something else', expect.stringContaining('without the graphics card'), 'Something else'],
    })
  })
})
