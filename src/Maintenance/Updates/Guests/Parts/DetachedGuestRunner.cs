using System.Globalization;
using System.Security.Cryptography;
using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Hosts;
using Jarvis.Maintenance.Apps;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Updates;

/// <summary>The exit code of a detached command, and the end of its output.</summary>
internal sealed record DetachedResult(int ExitCode, string Output)
{
    /// <summary>Returns null on success.</summary>
    public string? DescribeFailure(string program) =>
        ExitCode switch
        {
            0 => null,
            AptCommands.TimedOut => $"{program} was ended at its time limit. Output: {UpdateText.ShowOutput(Output)}",
            _ => $"{program} failed with exit code {ExitCode}. Output: {UpdateText.ShowOutput(Output)}",
        };
}

/// <summary>A program with its arguments and its time limit. The guest starts no ID twice.</summary>
internal sealed record DetachedCommand(IReadOnlyList<string> Arguments, TimeSpan Limit)
{
    public string Id { get; init; } = RandomNumberGenerator.GetHexString(8, lowercase: true);

    /// <summary>How much of the end of the output is read.</summary>
    public int OutputBytes { get; init; } = 1500;
}

/// <summary>A command that neither runs nor has an exit code was never started, or was killed.</summary>
internal sealed record DetachedStatus(bool IsRunning, int? ExitCode, string Output);

/// <summary>Runs a long command in a guest, with or without systemd, so that it survives a lost connection.</summary>
internal sealed class DetachedGuestRunner(GuestShellService shell, TimeProvider time)
{
    private static readonly string Script = AppText.ReadResource("detached.sh");
    private static readonly TimeSpan QueryTimeout = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan FirstPollDelay = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan MaxUnreachableTime = TimeSpan.FromMinutes(10);

    /// <summary>The guest ends the command at the limit.</summary>
    /// <exception cref="ShellFailedException">The command did not start.</exception>
    /// <exception cref="OutcomeUnknownException">The command may still be running.</exception>
    public async Task<DetachedResult> RunAsync(
        GuestHandle handle,
        IReadOnlyList<string> arguments,
        TimeSpan limit,
        CancellationToken cancellationToken
    )
    {
        var command = new DetachedCommand(arguments, limit);
        await StartAsync(handle, command, cancellationToken);
        var result = await WaitAsync(handle, command, _ => Task.CompletedTask, cancellationToken);
        await RemoveAsync(handle, command.Id, cancellationToken);
        return result;
    }

    /// <summary>If the response is lost, only the status tells whether the command started.</summary>
    /// <exception cref="ShellFailedException">The command did not start.</exception>
    public async Task StartAsync(GuestHandle handle, DetachedCommand command, CancellationToken cancellationToken)
    {
        var seconds = command.Limit.TotalSeconds.ToString("0", CultureInfo.InvariantCulture);
        var start = await TrySendAsync(handle, ["start", command.Id, seconds, .. command.Arguments], cancellationToken);
        if (start?.ExitCode is not (0 or null))
        {
            throw new ShellFailedException(
                $"The command did not start. Output: {UpdateText.ShowOutput(start.Output + start.Errors)}"
            );
        }
    }

    /// <exception cref="OutcomeUnknownException">The command may still be running.</exception>
    public async Task<DetachedResult> WaitAsync(
        GuestHandle handle,
        DetachedCommand command,
        Func<DetachedStatus, Task> onStatus,
        CancellationToken cancellationToken
    )
    {
        var startedAt = time.GetTimestamp();
        var seenAt = startedAt;
        for (var delay = FirstPollDelay; ; delay = PollInterval)
        {
            await Task.Delay(delay, time, cancellationToken);
            var status = await TryReadAsync(handle, command.Id, command.OutputBytes, cancellationToken);
            if (status is not null)
            {
                seenAt = time.GetTimestamp();
                await onStatus(status);
            }

            if (status?.ExitCode is { } code)
            {
                return new(code, status.Output);
            }

            if (
                status is { IsRunning: false }
                || time.GetElapsedTime(seenAt) > MaxUnreachableTime
                || time.GetElapsedTime(startedAt) > command.Limit + MaxUnreachableTime
            )
            {
                throw new OutcomeUnknownException(
                    $"The result of the command is unknown, and it may still be running. See /run/jarvis-{command.Id}/log in the guest."
                );
            }
        }
    }

    /// <summary>Returns null if the guest does not answer.</summary>
    public async Task<DetachedStatus?> TryReadAsync(
        GuestHandle handle,
        string id,
        int outputBytes,
        CancellationToken cancellationToken
    )
    {
        var answer = await TrySendAsync(
            handle,
            ["status", id, outputBytes.ToString(CultureInfo.InvariantCulture)],
            cancellationToken
        );
        var parts = answer?.Output.Split('\n', 2) ?? [""];
        var output = parts.ElementAtOrDefault(1) ?? "";
        return parts[0].Split(' ') switch
        {
            ["exited", var text] when int.TryParse(text, CultureInfo.InvariantCulture, out var code) => new(
                false,
                code,
                output
            ),
            ["running"] => new(true, null, output),
            ["lost"] => new(false, null, output),
            _ => null,
        };
    }

    /// <summary>Deletes the result and the output, if the guest answers.</summary>
    public async Task RemoveAsync(GuestHandle handle, string id, CancellationToken cancellationToken)
    {
        try
        {
            await TrySendAsync(handle, ["remove", id], cancellationToken);
        }
        catch (GuestGoneException)
        {
            // They were deleted with the guest.
        }
    }

    /// <summary>Returns null if the guest does not answer.</summary>
    private async Task<CommandOutput?> TrySendAsync(
        GuestHandle handle,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    )
    {
        try
        {
            // As an argument, sudo would write the whole script to the node's journal with every poll.
            var command = new GuestCommand(["sh", "-s", "--", .. arguments], QueryTimeout) { Input = Script };
            return await shell.RunAsync(handle, command, cancellationToken);
        }
        catch (Exception e) when (GuestAptRunner.IsCommandError(e))
        {
            cancellationToken.ThrowIfCancellationRequested();
            return null;
        }
    }
}
