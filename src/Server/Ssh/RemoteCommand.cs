using System.Globalization;

namespace Jarvis.Server.Ssh;

/// <summary>A program and its arguments, each of which arrives there as it is.</summary>
internal sealed record RemoteCommand(params IReadOnlyList<string> Arguments)
{
    /// <summary>Needs the rights of root: whoever is not root there uses <c>sudo</c>.</summary>
    public bool AsRoot { get; init; }

    public TimeSpan Timeout { get; init; } = TimeSpan.FromSeconds(15);

    /// <summary>Over which connection it goes.</summary>
    public SshPurpose Purpose { get; init; } = SshPurpose.Commands;

    /// <summary>How much of each stream is kept: its beginning and its end.</summary>
    public int MostBytes { get; init; } = 256 * 1024;

    /// <summary>A line for the login shell there, which says its process first: the one that all that is started here belongs to.</summary>
    /// <exception cref="ArgumentException">An argument holds NUL, which no argument can.</exception>
    public string LineFor(SshHost host)
    {
        // It ends there, too, when nobody is left here to end it.
        var most = Math.Ceiling(Timeout.TotalSeconds) + 5;
        string[] sudo = AsRoot && !host.IsRoot ? ["sudo", "-n", "--"] : [];
        string[] program =
        [
            "timeout",
            "--kill-after=5",
            most.ToString(CultureInfo.InvariantCulture),
            .. sudo,
            .. Arguments,
        ];
        return $"printf '\\1%s\\n' $$; exec env -i HOME=\"$HOME\" LC_ALL=C.UTF-8 TERM=dumb {Quoted("PATH=" + host.Path)} {string.Join(' ', program.Select(Quoted))} </dev/null";
    }

    /// <summary>A line to type into the login shell of a terminal: the program takes the place of that shell, and says \1 before anything else.</summary>
    /// <exception cref="ArgumentException">As above.</exception>
    public string TypedFor(SshHost host)
    {
        string[] sudo = AsRoot && !host.IsRoot ? ["sudo", "-n", "--"] : [];
        string[] program = ["env", $"PATH={host.Path}", .. sudo, .. Arguments];
        return $" printf '\\1'; exec {string.Join(' ', program.Select(Quoted))}\n";
    }

    /// <summary>For a POSIX shell, within which nothing but the quote itself means anything.</summary>
    public static string Quoted(string argument) =>
        argument.Contains('\0', StringComparison.Ordinal)
            ? throw new ArgumentException("No argument can hold NUL.", nameof(argument))
            : $"'{argument.Replace("'", "'\\''", StringComparison.Ordinal)}'";
}

/// <summary>How a command ended there. Without an exit code it was ended: by a signal, or because its time was over.</summary>
internal sealed record CommandResult(int? ExitCode, bool TimedOut, string Output, string Errors, long BytesLeftOut);
