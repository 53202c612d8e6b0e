/** The printer port names on each operating system. Settings cannot refer to any other file or device. */
export const portNames = {
  linux: /^\/dev\/((usb\/)?lp\d{1,3}|tty(USB|ACM|S)\d{1,3})$/,
  macos: /^\/dev\/cu\.[\w.-]{1,100}$/,
  windows: /^(COM|LPT)[1-9]\d{0,2}$/i,
}
