@echo off
rem Starts an installed Drydock on Windows.
rem
rem   DRYDOCK_JAVA_HOME  the Java to use; otherwise the package's own, JAVA_HOME, or the java on PATH
rem   DRYDOCK_OPTS       more options for the JVM, such as -Xmx4g
setlocal
for %%I in ("%~dp0..") do set "drydock_home=%%~fI"
set "drydock_java="
if defined DRYDOCK_JAVA_HOME (
  call :take "%DRYDOCK_JAVA_HOME%"
) else (
  call :take "%drydock_home%\runtime"
  call :take "%JAVA_HOME%"
  for %%I in (java.exe java.cmd java.bat) do call :ask "%%~$PATH:I"
)
if not defined drydock_java (
  echo drydock: needs Java 25 or newer: install it, or set DRYDOCK_JAVA_HOME to its folder 1>&2
  exit /b 3
)
rem The user's own Java, for benchmarks. A backslash at its end would escape the quote after it.
set "drydock_user_jdk=%JAVA_HOME%"
if defined JAVA_HOME for %%I in ("%JAVA_HOME%\.") do set "drydock_user_jdk=%%~fI"
rem With Spark, Kryo needs the packages that Spark's own launcher opens.
set "drydock_opens="
if defined SPARK_HOME for %%P in (java.lang java.lang.invoke java.lang.reflect java.io java.net java.nio java.util java.util.concurrent java.util.concurrent.atomic jdk.internal.ref sun.nio.ch sun.nio.cs sun.util.calendar) do call :open %%P
rem The user's own heap wins.
set "drydock_heap=-XX:MaxRAMPercentage=50 -XX:+UseCompressedOops"
set | findstr /b /i "DRYDOCK_OPTS= JAVA_TOOL_OPTIONS= JDK_JAVA_OPTIONS= _JAVA_OPTIONS=" | findstr "Xmx MaxHeapSize MaxRAM" >nul && set "drydock_heap="
"%drydock_java%" %drydock_opens% -Xshare:auto -XX:-OmitStackTraceInFastThrow %drydock_heap% -Djava.awt.headless=true -Ddrydock.terminal=auto "-Ddrydock.home=%drydock_home%" "-Ddrydock.app=%drydock_home%\lib" "-Ddrydock.user.java.home=%drydock_user_jdk%" %DRYDOCK_OPTS% -cp "%drydock_home%\lib\*" dev.drydock.cli.Drydock %*
if not %errorlevel%==1 exit /b %errorlevel%
rem Status 1 means a failed check, but a Java that cannot start has it too. Agents and recordings must not run twice.
set | findstr "agentlib: agentpath: javaagent: StartFlightRecording AOTCacheOutput ArchiveClassesAtExit" >nul && exit /b 1
"%drydock_java%" %drydock_heap% %DRYDOCK_OPTS% -cp "%drydock_home%\lib\*" --dry-run dev.drydock.cli.Drydock <nul >nul 2>&1 && exit /b 1
echo drydock: Java cannot start: correct its options, such as DRYDOCK_OPTS, or install Drydock again 1>&2
exit /b 3

:open
set "drydock_opens=%drydock_opens% --add-opens=java.base/%1=ALL-UNNAMED"
exit /b

rem Asks a program for the folder of its Java: installers and version managers put programs on the PATH that are outside that folder.
:ask
if defined drydock_java exit /b
if "%~1"=="" exit /b
for /f "tokens=1,2,*" %%A in ('call "%~1" -XshowSettings:properties -version 2^>^&1') do if "%%A"=="java.home" call :take "%%C"
exit /b

rem Takes the Java in a folder if it is new enough and none was found before.
:take
if defined drydock_java exit /b
findstr /r /c:"^JAVA_VERSION=.2[5-9]" /c:"^JAVA_VERSION=.[3-9][0-9]" "%~1\release" >nul 2>&1
if not errorlevel 1 set "drydock_java=%~1\bin\java.exe"
exit /b
