using System.Globalization;

namespace Jarvis.Integrations.Hosts;

/// <summary>A program and its arguments, which reach the host without shell interpretation.</summary>
internal sealed record RemoteCommand(params IReadOnlyList<string> Arguments)
{
    public const int DefaultMaxOutputBytes = 256 * 1024;

    /// <summary>Whether the command needs root. Other accounts use <c>sudo</c>.</summary>
    public bool AsRoot { get; init; }

    public TimeSpan Timeout { get; init; } = TimeSpan.FromSeconds(15);

    /// <summary>A text for standard input. A line break is added to it.</summary>
    public string? Input { get; init; }

    /// <summary>Selects the connection to use.</summary>
    public SshPurpose Purpose { get; init; } = SshPurpose.Commands;

    /// <summary>How much of each output stream is kept, split between its beginning and its end.</summary>
    public int MaxOutputBytes { get; init; } = DefaultMaxOutputBytes;

    /// <summary>
    /// Builds the line for the host's login shell. It first prints the process ID, which is also the process group of
    /// everything the command starts.
    /// </summary>
    /// <exception cref="ArgumentException">An argument contains NUL.</exception>
    public string ToShellLine(SshHost host)
    {
        // The host enforces a timeout too, in case this server is no longer there to kill the command.
        var timeoutSeconds = Math.Ceiling(Timeout.TotalSeconds) + 5;
        string[] sudo = AsRoot && !host.IsRoot ? ["sudo", "-n", "--"] : [];
        string[] program =
        [
            "timeout",
            "--kill-after=5",
            timeoutSeconds.ToString(CultureInfo.InvariantCulture),
            .. sudo,
            .. Arguments,
        ];
        return $"printf '\\1%s\\n' $$; exec env -i HOME=\"$HOME\" LC_ALL=C.UTF-8 TERM=dumb "
            + $"{Quote("PATH=" + host.Path)} {string.Join(' ', program.Select(Quote))}"
            + (Input is null ? " </dev/null" : "");
    }

    /// <summary>
    /// Builds the line to type into a terminal's login shell. It prints \1 and then replaces the shell with the
    /// program.
    /// </summary>
    /// <exception cref="ArgumentException">An argument contains NUL.</exception>
    public string ToTerminalInput(SshHost host)
    {
        string[] sudo = AsRoot && !host.IsRoot ? ["sudo", "-n", "--"] : [];
        string[] program = ["env", $"PATH={host.Path}", .. sudo, .. Arguments];
        return $" printf '\\1'; exec {string.Join(' ', program.Select(Quote))}\n";
    }

    /// <summary>
    /// Single-quotes an argument for a POSIX shell, where only the quote character itself needs escaping.
    /// </summary>
    public static string Quote(string argument) =>
        argument.Contains('\0', StringComparison.Ordinal)
            ? throw new ArgumentException("An argument cannot contain NUL.", nameof(argument))
            : $"'{argument.Replace("'", "'\\''", StringComparison.Ordinal)}'";
}

/// <summary>The result of a remote command. The exit code is null if a signal or the timeout ended it.</summary>
internal sealed record CommandResult(int? ExitCode, bool TimedOut, string Output, string Errors, long BytesLeftOut);
