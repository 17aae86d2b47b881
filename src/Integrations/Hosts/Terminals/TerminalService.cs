using System.Globalization;
using System.Text.Json;
using Jarvis.Platform.Auth;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Jarvis.Safety;
using Microsoft.Extensions.Options;

namespace Jarvis.Integrations.Hosts;

/// <summary>
/// Opens terminals. Each is written to the event log before it opens and again when it ends.
/// </summary>
internal sealed class TerminalService(
    TerminalSessionRegistry registry,
    TerminalTimeoutWorker timeouts,
    TerminalConnector connector,
    TerminalPasswordCheck passwordCheck,
    EventLog events,
    DataFolder data,
    IOptions<TerminalOptions> options,
    TimeProvider time
)
{
    public const int MaxColumns = 1_000;

    /// <summary>Opens a terminal for a user.</summary>
    /// <param name="user">The user, who must be an operator.</param>
    /// <param name="clientAddress">The client's IP address.</param>
    /// <param name="cluster">The cluster key.</param>
    /// <param name="target"><c>node/NAME</c>, <c>guest/VMID</c> or <c>console/VMID</c>.</param>
    /// <param name="columns">The terminal's width.</param>
    /// <param name="rows">The terminal's height.</param>
    public async Task<Result<TerminalSession, TerminalRefusal>> StartAsync(
        CurrentUser user,
        string clientAddress,
        string cluster,
        string target,
        int columns,
        int rows
    )
    {
        if (!IsValidSize(columns, rows))
        {
            return new TerminalRefusal("BAD_SIZE", $"A terminal must have 1 to {MaxColumns} columns and rows.");
        }

        var (session, authRefusal) = await passwordCheck.CheckAsync(user);
        if (session is null)
        {
            return authRefusal!;
        }

        var (resolved, refusal) = connector.Resolve(cluster, target);
        if (resolved is null)
        {
            return refusal!;
        }

        if (registry.ReserveSlot(user.Name) is { } limitRefusal)
        {
            return limitRefusal;
        }

        try
        {
            return await OpenAsync(user, session, clientAddress, resolved, columns, rows);
        }
        catch (Exception e)
        {
            registry.ReleaseSlot(user.Name);
            if (ToRefusal(e) is not { } openRefusal)
            {
                throw;
            }

            return openRefusal;
        }
    }

    /// <summary>
    /// Reattaches to one of the user's open or recently ended terminals. From another sign-in session, this needs the
    /// same password check as opening one.
    /// </summary>
    public async Task<Result<TerminalSession, TerminalRefusal>> ReattachAsync(CurrentUser user, string id)
    {
        if (registry.Find(id, user) is not { } terminal)
        {
            return new TerminalRefusal(
                "TERMINAL_GONE",
                "This terminal is closed. It was disconnected for more than a minute, or a user closed it."
            );
        }

        if (terminal.AuthSessionId != user.Session && (await passwordCheck.CheckAsync(user)).Error is { } refusal)
        {
            return refusal;
        }

        return terminal;
    }

    public static bool IsValidSize(int columns, int rows) =>
        columns is > 0 and <= MaxColumns && rows is > 0 and <= MaxColumns;

    public static TerminalRefusal? ToRefusal(Exception e) =>
        e switch
        {
            SshFailedException ssh => new(
                $"SSH_{JsonNamingPolicy.SnakeCaseUpper.ConvertName(ssh.Kind.ToString())}",
                ssh.Message
            ),
            ConsoleRefusedException console => console.Refusal,
            EventLogUnavailableException => new(
                "AUDIT_UNAVAILABLE",
                $"Cannot open a terminal because the audit event cannot be stored. {e.Message}"
            ),
            IOException or UnauthorizedAccessException => new(
                "RECORDING_UNAVAILABLE",
                $"Cannot open a terminal because its recording cannot be written. {e.Message}"
            ),
            _ => null,
        };

    private async Task<TerminalSession> OpenAsync(
        CurrentUser user,
        ActiveSession session,
        string clientAddress,
        TerminalTarget resolved,
        int columns,
        int rows
    )
    {
        var id = Guid.NewGuid().ToString("N");
        await events.AppendAsync(
            TerminalEvents.Create(
                "terminal.opened",
                $"{user.Name} opened a terminal on {resolved.Title} from {clientAddress}",
                user.Name,
                id,
                resolved,
                new() { From = clientAddress }
            ),
            CancellationToken.None
        );
        var startedAt = time.GetTimestamp();
        TerminalRecording? recording = null;
        try
        {
            if (options.Value.Record)
            {
                recording = TerminalRecording.Start(data, options.Value, time, id, resolved.Title, columns, rows);
            }

            var terminal = new TerminalSession(
                id,
                user,
                resolved,
                await connector.OpenAsync(resolved, columns, rows),
                recording,
                time
            );
            registry.Add(terminal);
            timeouts.OnTerminalOpened();
            terminal.Start();
            _ = TrackUntilClosedAsync(terminal, session, clientAddress, startedAt);
            return terminal;
        }
        catch (Exception e) when (ToRefusal(e) is not null)
        {
            recording?.Dispose();
            events.TryPost(
                TerminalEvents.Create(
                    "terminal.closed",
                    $"The terminal of {user.Name} on {resolved.Title} failed to open: {e.Message}",
                    user.Name,
                    id,
                    resolved,
                    new() { From = clientAddress }
                )
            );
            throw;
        }
    }

    private async Task TrackUntilClosedAsync(
        TerminalSession terminal,
        ActiveSession session,
        string clientAddress,
        long startedAt
    )
    {
        TerminalEvent end;
        await using (session.Ended.Register(() => terminal.Close("The sign-in session ended.")))
        {
            end = await terminal.Ended;
        }

        var (inputBytes, outputBytes) = terminal.ByteCounts;
        terminal.Dispose();
        var outcome = end switch
        {
            TerminalEvent.Exited { Code: { } code } => string.Create(
                CultureInfo.InvariantCulture,
                $"ended with exit code {code}"
            ),
            TerminalEvent.Disconnected disconnected => $"ended: {disconnected.Reason}",
            _ => "was ended by a signal",
        };
        events.TryPost(
            TerminalEvents.Create(
                "terminal.closed",
                $"The terminal of {terminal.UserName} on {terminal.Target.Title} {outcome}",
                terminal.UserName,
                terminal.Id,
                terminal.Target,
                new()
                {
                    From = clientAddress,
                    Seconds = (long)time.GetElapsedTime(startedAt).TotalSeconds,
                    BytesTyped = inputBytes,
                    OutputBytes = outputBytes,
                    ExitCode = (end as TerminalEvent.Exited)?.Code,
                    Recording = terminal.Recording?.Name,
                    RecordingError = terminal.Recording?.Error,
                }
            )
        );
    }
}
