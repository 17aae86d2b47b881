using System.Globalization;
using Jarvis.Platform.Core;

namespace Jarvis.Integrations.Hosts;

/// <summary>
/// Runs commands that must not be interrupted, such as package installations. Once started, a command runs to
/// completion regardless of the connection, this server or the caller. Its output goes to a log file on the host, which
/// is polled until the command exits.
/// </summary>
internal sealed class DetachedCommandRunner(SshCommandRunner commands, TimeProvider time)
{
    private const char Separator = '\u0001';
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan MaxUnreachableTime = TimeSpan.FromMinutes(10);

    /// <summary>
    /// Starts the command in its own session, so that a disconnect does not affect it. The exit code is appended to the
    /// log. Prints the process ID, and the log's path if the home folder is too full for it.
    /// </summary>
    private const string StartScript =
        """umask 077; cd "$HOME" || exit; log=$0; other=; """
        + """df -Pk . | { read -r _; read -r _ _ _ free _; [ "$free" -lt 10240 ]; } 2> /dev/null """
        + """&& other=$(mktemp "/dev/shm/$0.XXXXXX") && log=$other; : > "$log" || exit; """
        + """setsid sh -c '"$@" >> "$0" 2>&1; printf "\001%s" $? >> "$0"' "$log" "$@" < /dev/null > /dev/null 2>&1 & """
        + """echo $! $other""";

    /// <summary>
    /// Checks whether the process is alive before reading the log, so that a process that exits in between has already
    /// written its exit code.
    /// </summary>
    private const string StatusScript =
        """runs=1; kill -0 "$1" 2> /dev/null || runs=0; cd "$HOME" && tail -c 2000 "$0" && printf '\001%s' $runs""";

    private const string ReadLogScript = """cd "$HOME" && cat "$0" """;

    /// <summary>Separate from reading the log, because the read is retried if the connection drops.</summary>
    private const string DeleteLogScript = """cd "$HOME" && rm -f "$0" """;

    /// <param name="host">The host to run on.</param>
    /// <param name="name">A unique name for the log file.</param>
    /// <param name="command">The command. Its timeout limits only how long it is polled.</param>
    /// <param name="onProgress">Receives the latest line of output.</param>
    /// <param name="cancellationToken">Stops the polling, not the command.</param>
    /// <exception cref="SshFailedException">
    /// The command did not start, or (<see cref="SshErrorKind.Lost"/>) is no longer being polled.
    /// </exception>
    public async Task<CommandResult> RunAsync(
        SshHost host,
        string name,
        RemoteCommand command,
        Action<string> onProgress,
        CancellationToken cancellationToken
    )
    {
        var file = $".jarvis-{name}.log";
        var startedAt = time.GetTimestamp();
        string[] program =
        [
            .. command.AsRoot && !host.IsRoot ? ["sudo", "-n", "--"] : Array.Empty<string>(),
            .. command.Arguments,
        ];
        cancellationToken.ThrowIfCancellationRequested();
        // Not cancellable: the command might already have started, and nothing would report it.
        var started = await commands.RunAsync(
            host,
            new(["sh", "-c", StartScript, file, .. program]),
            CancellationToken.None
        );
        if (started.TimedOut)
        {
            throw new SshFailedException(
                SshErrorKind.Lost,
                $"{host.Node} did not respond in time, so it is unknown whether the command started. "
                    + $"If it did, it runs to completion and writes its output to ~{host.User}/{file}."
            );
        }

        if (started.ExitCode != 0)
        {
            throw new SshFailedException(
                SshErrorKind.Refused,
                $"The command did not start on {host.Node}: {started.Errors.Trim()}"
            );
        }

        var words = started.Output.Trim().Split(' ', 2);
        var processId = words[0];
        file = words.ElementAtOrDefault(1) ?? file;
        var shownPath = words.Length > 1 ? file : $"~{host.User}/{file}";
        try
        {
            while (true)
            {
                await Task.Delay(PollInterval, time, cancellationToken);
                var parts = (await RunScriptAsync(StatusScript, processId)).Output.Split(Separator);
                if (parts.Length > 2 && int.TryParse(parts[^2], CultureInfo.InvariantCulture, out var code))
                {
                    return await CollectResultAsync(code);
                }

                // The process was killed externally, for example by a reboot.
                if (parts[^1] == "0")
                {
                    return await CollectResultAsync(null);
                }

                if (
                    parts[0].Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)
                    is [.., var last]
                )
                {
                    onProgress(last);
                }

                if (time.GetElapsedTime(startedAt) > command.Timeout)
                {
                    throw CreateLostError($"it has not finished after {Durations.FormatMinutes(command.Timeout)}");
                }
            }
        }
        catch (OperationCanceledException)
        {
            throw CreateLostError("Jarvis has stopped waiting for it");
        }

        async Task<CommandResult> CollectResultAsync(int? code)
        {
            var log = await RunScriptAsync(ReadLogScript);
            try
            {
                await commands.RunAsync(host, new("sh", "-c", DeleteLogScript, file), CancellationToken.None);
            }
            catch (SshFailedException)
            {
                // A leftover log file is harmless.
            }

            return new(code, TimedOut: false, log.Output.Split(Separator)[0], "", log.BytesLeftOut);
        }

        // The command may take the network down for a while or overload the host, so failures are retried.
        async Task<CommandResult> RunScriptAsync(string script, params string[] arguments)
        {
            var firstAttemptAt = time.GetTimestamp();
            while (true)
            {
                string reason;
                try
                {
                    var result = await commands.RunAsync(
                        host,
                        new(["sh", "-c", script, file, .. arguments]),
                        cancellationToken
                    );
                    if (result.ExitCode == 0)
                    {
                        return result;
                    }

                    reason = result.TimedOut ? "the status check timed out" : result.Errors.Trim();
                }
                catch (SshFailedException e)
                {
                    reason = e.Message;
                }

                if (time.GetElapsedTime(firstAttemptAt) > MaxUnreachableTime)
                {
                    throw CreateLostError(
                        $"its status on {host.Node} has been unavailable for {Durations.FormatMinutes(MaxUnreachableTime)}: {reason}"
                    );
                }

                await Task.Delay(PollInterval, time, cancellationToken);
            }
        }

        SshFailedException CreateLostError(string reason) =>
            new(
                SshErrorKind.Lost,
                $"The command started on {host.Node} and runs to completion there, but {reason}. "
                    + $"Its output is in {shownPath}."
            );
    }
}
