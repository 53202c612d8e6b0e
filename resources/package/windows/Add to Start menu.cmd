@echo off
rem Adds the application in this folder to this user's Start menu. It needs no administrator.
setlocal
set "HERE=%~dp0"
powershell -NoProfile -Command "$shell = New-Object -ComObject WScript.Shell; $link = $shell.CreateShortcut([Environment]::GetFolderPath('Programs') + '\TickETCD Box Office.lnk'); $link.TargetPath = $env:HERE + 'Start Box Office.cmd'; $link.IconLocation = $env:HERE + 'icon.ico'; $link.WindowStyle = 7; $link.Save()" && echo TickETCD Box Office is in your Start menu.
pause
