name: CI

on:
  push:
    branches: [main]
    tags: ['v*']
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  self-test:
    name: Self-test on ${{ matrix.os }}
    runs-on: ${{ matrix.os }}
    timeout-minutes: 15
    strategy:
      fail-fast: false
      matrix:
        os: [macos-latest, windows-latest]
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version: 20
          cache: npm
      # This also builds the application.
      - run: npm ci
      - run: node out/main/command.js self-test
      - run: npx vitest run --project unit electron/platform/os
        if: ${{ !cancelled() }}

  test:
    name: Test on ${{ matrix.os }}
    runs-on: ${{ matrix.os }}
    container:
      # Without an image, the job runs on the machine itself.
      image: ${{ matrix.image }}
      options: --privileged --init
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, macos-latest, windows-latest]
        include:
          # As root on Debian, the tests install Wine and their servers, and make network namespaces.
          - os: ubuntu-latest
            image: node:20-bookworm
    steps:
      - uses: actions/checkout@v4
        with:
          # A test builds the last release, and updates it.
          fetch-depth: 0
      - uses: actions/setup-node@v4
        with:
          node-version: 20
          cache: npm
      - run: npm ci
      # Ubuntu 24.04 keeps unprivileged programs from the namespaces that Chromium's sandbox is made of.
      - name: Allow Chromium's sandbox, and git in a folder of another user
        if: runner.os == 'Linux'
        run: |
          echo 0 > /proc/sys/kernel/apparmor_restrict_unprivileged_userns
          git config --system safe.directory "$GITHUB_WORKSPACE"
      # It fetches Node and the C runtime for the Windows package.
      - uses: mamba-org/setup-micromamba@v2
        if: runner.os == 'Linux'
      - run: .ci/run
        shell: bash
      - uses: actions/upload-artifact@v4
        if: failure()
        with:
          name: test-results-${{ matrix.os }}
          path: test-results
          if-no-files-found: ignore

  installers:
    name: Installers on ${{ matrix.os }}
    needs: [self-test, test]
    if: startsWith(github.ref, 'refs/tags/v') || github.event_name == 'workflow_dispatch'
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, macos-latest, windows-latest]
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version: 20
          cache: npm
      # It fetches Node and the C runtime for Windows.
      - uses: mamba-org/setup-micromamba@v2
        if: runner.os != 'macOS'
      - run: npm run package
      - name: Install, run the self-test, and uninstall
        if: runner.os == 'Windows'
        shell: cmd
        run: |
          for %%f in (dist\*-setup.exe) do start /wait "" "%%f" /S
          call "%ProgramFiles%\TickETCD Box Office\ticketcd-box-office.cmd" self-test || exit /b 1
          netsh advfirewall firewall show rule name="TickETCD Box Office" || exit /b 1
          start /wait "" "%ProgramFiles%\TickETCD Box Office\Uninstall TickETCD Box Office.exe" /S
      - uses: actions/upload-artifact@v4
        with:
          name: installers-${{ matrix.os }}
          path: dist
