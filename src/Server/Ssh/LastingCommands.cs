using System.Globalization;

namespace Jarvis.Server.Ssh;

/// <summary>Runs on hosts what must not be broken off half-way, as the unpacking of packages: once begun it ends by itself, whatever becomes
/// of the connection, of this server or of whoever asked. What it says lies there in a file, which is looked at until it has ended.</summary>
internal sealed class LastingCommands(SshCommands commands, TimeProvider time)
{
    private const char Mark = '\u0001';
    private static readonly TimeSpan Look = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan MostSilence = TimeSpan.FromMinutes(10);

    /// <summary>A session of its own, which no end of a connection reaches; the file ends with the code that it ended with.</summary>
    private const string Begin =
        """umask 077; log=$HOME/$0; : > "$log" || exit; setsid sh -c '"$@" >> "$0" 2>&1; printf "\001%s" $? >> "$0"' "$log" "$@" < /dev/null > /dev/null 2>&1 & echo $!""";

    /// <summary>Whether it runs is asked first: what ends in between has written its code by then.</summary>
    private const string Tell =
        """runs=1; kill -0 "$1" 2> /dev/null || runs=0; tail -c 2000 "$HOME/$0" && printf '\001%s' $runs""";

    private const string Take = """cat "$HOME/$0" """;

    /// <summary>Apart from the reading, which is done again when the connection breaks in it.</summary>
    private const string Forget = """rm -f "$HOME/$0" """;

    /// <param name="host">Where.</param>
    /// <param name="name">Names the file there; the same name is never used twice.</param>
    /// <param name="command">Its time limit is for how long it is looked at.</param>
    /// <param name="told">Hears the last line of what it says, as it goes on.</param>
    /// <param name="cancellationToken">Ends the looking alone.</param>
    /// <exception cref="SshFailedException">It was not begun, or (<see cref="SshTrouble.Lost"/>) is no longer looked at.</exception>
    public async Task<CommandResult> RunAsync(
        SshHost host,
        string name,
        RemoteCommand command,
        Action<string> told,
        CancellationToken cancellationToken
    )
    {
        var (file, begun) = ($".jarvis-{name}.log", time.GetTimestamp());
        string[] program =
        [
            .. command.AsRoot && !host.IsRoot ? ["sudo", "-n", "--"] : Array.Empty<string>(),
            .. command.Arguments,
        ];
        cancellationToken.ThrowIfCancellationRequested();
        // Not to be broken off: it may have begun by then, and nothing would say so.
        var started = await commands.RunAsync(host, new(["sh", "-c", Begin, file, .. program]), CancellationToken.None);
        if (started.TimedOut)
        {
            throw new SshFailedException(
                SshTrouble.Lost,
                $"Whether it was begun on {host.Node} is not known: there was no answer in time. If it was, it ends by itself there, and what it says stands in ~{host.User}/{file}."
            );
        }

        if (started.ExitCode != 0)
        {
            throw new SshFailedException(
                SshTrouble.Refused,
                $"It was not begun on {host.Node}: {started.Errors.Trim()}"
            );
        }

        var process = started.Output.Trim();
        try
        {
            while (true)
            {
                await Task.Delay(Look, time, cancellationToken);
                var parts = (await AskAsync(Tell, process)).Output.Split(Mark);
                if (parts.Length > 2 && int.TryParse(parts[^2], CultureInfo.InvariantCulture, out var code))
                {
                    return await EndedAsync(code);
                }

                // Ended from outside, as with the whole host.
                if (parts[^1] == "0")
                {
                    return await EndedAsync(null);
                }

                if (
                    parts[0].Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)
                    is [.., var last]
                )
                {
                    told(last);
                }

                if (time.GetElapsedTime(begun) > command.Timeout)
                {
                    throw NotSeen($"after {command.Timeout.TotalMinutes:0} minutes it is not over");
                }
            }
        }
        catch (OperationCanceledException)
        {
            throw NotSeen("nobody waits for it any more");
        }

        async Task<CommandResult> EndedAsync(int? code)
        {
            var all = await AskAsync(Take);
            try
            {
                await commands.RunAsync(host, new("sh", "-c", Forget, file), CancellationToken.None);
            }
            catch (SshFailedException)
            {
                // A file is left there, which harms nobody.
            }

            return new(code, TimedOut: false, all.Output.Split(Mark)[0], "", all.BytesLeftOut);
        }

        // What runs there may take the network away for a while, or leave the host no time to answer.
        async Task<CommandResult> AskAsync(string script, params string[] more)
        {
            var asked = time.GetTimestamp();
            while (true)
            {
                string why;
                try
                {
                    var said = await commands.RunAsync(
                        host,
                        new(["sh", "-c", script, file, .. more]),
                        cancellationToken
                    );
                    if (said.ExitCode == 0)
                    {
                        return said;
                    }

                    why = said.TimedOut ? "it takes too long" : said.Errors.Trim();
                }
                catch (SshFailedException e)
                {
                    why = e.Message;
                }

                if (time.GetElapsedTime(asked) > MostSilence)
                {
                    throw NotSeen(
                        $"{host.Node} cannot be asked about it since {MostSilence.TotalMinutes:0} minutes: {why}"
                    );
                }

                await Task.Delay(Look, time, cancellationToken);
            }
        }

        SshFailedException NotSeen(string why) =>
            new(
                SshTrouble.Lost,
                $"It was begun on {host.Node} and ends by itself there, but {why}. What it says stands in ~{host.User}/{file}."
            );
    }
}
