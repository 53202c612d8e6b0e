@echo off
rem Starts the application without a console, because closing a console would stop every till.
setlocal
if not exist "%~dp0runtime\node.exe" (
  echo Extract the whole zip file first, then start this file from the new folder.
  pause
  exit /b 1
)
cd /d "%~dp0"
set TICKETCD_COMMAND="%~dp0ticketcd-box-office.cmd"
set TICKETCD_FROM_MENU=1
powershell -NoProfile -Command "Start-Process -WindowStyle Hidden runtime\node.exe out\main\command.js"
