using System.Collections.Concurrent;
using System.Globalization;
using System.Text.Json;
using System.Text.Json.Serialization;
using Jarvis.Server.Auth;
using Jarvis.Server.Auth.Sessions;
using Jarvis.Server.Events;
using Jarvis.Server.Hosts.Ssh;
using Jarvis.Server.Platform.Persistence;
using Jarvis.Server.Platform.Workers;
using Microsoft.Extensions.Options;

namespace Jarvis.Server.Hosts.Terminals;

/// <summary>
/// Manages all open terminals. Each is written to the event log before it opens and again when it ends.
/// </summary>
internal sealed class TerminalSessionRegistry(
    TerminalConnector connector,
    SessionService sessionService,
    EventLog events,
    DataFolder data,
    IOptions<TerminalOptions> options,
    TimeProvider time,
    WorkerSupervisor supervisor
) : PeriodicWorker(supervisor, "terminal timeouts")
{
    public const int MaxColumns = 1_000;

    /// <summary>How long a terminal waits for its client to reconnect.</summary>
    internal static readonly TimeSpan ReattachTimeout = TimeSpan.FromSeconds(60);

    private readonly ConcurrentDictionary<string, TerminalSession> _terminals = new(StringComparer.Ordinal);
    private readonly List<string> _slotOwners = [];

    /// <summary>Opens a terminal for a user.</summary>
    /// <param name="user">The user, who must be an operator.</param>
    /// <param name="clientAddress">The client's IP address.</param>
    /// <param name="cluster">The cluster key.</param>
    /// <param name="target"><c>node/NAME</c>, <c>guest/VMID</c> or <c>console/VMID</c>.</param>
    /// <param name="columns">The terminal's width.</param>
    /// <param name="rows">The terminal's height.</param>
    public async Task<(TerminalSession? Session, TerminalRefusal? Refusal)> StartAsync(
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
            return (null, new("BAD_SIZE", $"A terminal must have 1 to {MaxColumns} columns and rows."));
        }

        var (session, authRefusal) = await RequireRecentPasswordAsync(user);
        if (session is null)
        {
            return (null, authRefusal);
        }

        var (resolved, refusal) = connector.Resolve(cluster, target);
        if (resolved is null)
        {
            return (null, refusal);
        }

        if (ReserveSlot(user.Name) is { } limitRefusal)
        {
            return (null, limitRefusal);
        }

        try
        {
            return await OpenAsync(user, session, clientAddress, resolved, columns, rows);
        }
        catch (Exception e)
        {
            ReleaseSlot(user.Name);
            if (ToRefusal(e) is not { } openRefusal)
            {
                throw;
            }

            return (null, openRefusal);
        }
    }

    /// <summary>
    /// Reattaches to one of the user's open or recently ended terminals. From another sign-in session, this needs the
    /// same password check as opening one.
    /// </summary>
    public async Task<(TerminalSession? Session, TerminalRefusal? Refusal)> ReattachAsync(CurrentUser user, string id)
    {
        if (Find(id, user) is not { } terminal)
        {
            return (
                null,
                new(
                    "TERMINAL_GONE",
                    "This terminal is closed. It was disconnected for more than a minute, or a user closed it."
                )
            );
        }

        return
            terminal.AuthSessionId != user.Session && await RequireRecentPasswordAsync(user) is { Refusal: { } refusal }
            ? (null, refusal)
            : (terminal, null);
    }

    /// <summary>Finds one of the user's open or recently ended terminals.</summary>
    public TerminalSession? Find(string id, CurrentUser user) =>
        _terminals.GetValueOrDefault(id) is { } terminal && terminal.IsOwnedBy(user) ? terminal : null;

    public static bool IsValidSize(int columns, int rows) =>
        columns is > 0 and <= MaxColumns && rows is > 0 and <= MaxColumns;

    public override async Task StopAsync(CancellationToken cancellationToken)
    {
        foreach (var session in _terminals.Values)
        {
            session.Close("The server is shutting down.");
        }

        Task ended = Task.WhenAll(_terminals.Values.Select(s => s.Ended));
        await ended.WaitAsync(cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await base.StopAsync(cancellationToken);
    }

    protected override TimeSpan Period => TimeSpan.FromSeconds(5);

    protected override bool IsIdle => _terminals.IsEmpty;

    protected override Task TickAsync(CancellationToken cancellationToken)
    {
        foreach (var session in _terminals.Values)
        {
            session.CloseIfDisconnected();
            if (session.DetachedTime >= ReattachTimeout)
            {
                if (!TryRemove(session))
                {
                    session.Close("The client did not reconnect.");
                }
            }
            else if (connector.HasLostAccess(session.Target))
            {
                session.Close("An administrator turned off SSH.");
            }
            else if (session.IdleTime >= TimeSpan.FromMinutes(options.Value.IdleMinutes))
            {
                session.Close($"No input or output for {options.Value.IdleMinutes} minutes.");
            }
        }

        return Task.CompletedTask;
    }

    /// <summary>
    /// Returns the user's sign-in session if the password was entered recently enough to open a terminal.
    /// </summary>
    public async Task<(ActiveSession? Session, TerminalRefusal? Refusal)> RequireRecentPasswordAsync(CurrentUser user)
    {
        if (await sessionService.FindAsync(user.Session, CancellationToken.None) is not { } session)
        {
            return (null, new("SESSION_ENDED", "Your session has ended. Sign in again."));
        }

        return session.IsAuthenticatedWithin(TimeSpan.FromHours(options.Value.PasswordHours), time.GetUtcNow())
            ? (session, null)
            : (
                null,
                new(
                    "PASSWORD_NEEDED",
                    $"Enter your password again to open a terminal. "
                        + $"It was last entered more than {options.Value.PasswordHours} hours ago."
                )
            );
    }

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

    private async Task<(TerminalSession?, TerminalRefusal?)> OpenAsync(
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
            CreateEvent(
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
            _terminals[id] = terminal;
            Wake();
            terminal.Start();
            _ = TrackUntilClosedAsync(terminal, session, clientAddress, startedAt);
            return (terminal, null);
        }
        catch (Exception e) when (ToRefusal(e) is not null)
        {
            recording?.Dispose();
            events.TryPost(
                CreateEvent(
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
            CreateEvent(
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

    /// <summary>Counts a terminal or graphical console against the limits. Returns null on success.</summary>
    public TerminalRefusal? ReserveSlot(string userName)
    {
        lock (_slotOwners)
        {
            if (_slotOwners.Count(p => p == userName) >= options.Value.PerPerson && !EvictEndedTerminal(userName))
            {
                return new(
                    "TOO_MANY_TERMINALS",
                    $"{userName} already has {options.Value.PerPerson} terminals open. Close one first."
                );
            }

            if (_slotOwners.Count >= options.Value.InAll && !EvictEndedTerminal(null))
            {
                return new(
                    "TOO_MANY_TERMINALS",
                    $"The server's limit of {options.Value.InAll} open terminals is reached. One must be closed first."
                );
            }

            _slotOwners.Add(userName);
            return null;
        }
    }

    /// <summary>An ended terminal keeps its slot so that its client can reconnect, until the slot is needed.</summary>
    private bool EvictEndedTerminal(string? userName) =>
        _terminals
            .Values.Where(s =>
                s.DetachedTime is not null && s.Ended.IsCompleted && (userName is null || s.UserName == userName)
            )
            .MaxBy(s => s.DetachedTime)
            is { } oldest
        && TryRemove(oldest);

    /// <summary>Returns false if the terminal's program is still running.</summary>
    private bool TryRemove(TerminalSession session)
    {
        if (!session.Ended.IsCompleted)
        {
            return false;
        }

        if (_terminals.TryRemove(session.Id, out _))
        {
            ReleaseSlot(session.UserName);
        }

        return true;
    }

    public void ReleaseSlot(string userName)
    {
        lock (_slotOwners)
        {
            _slotOwners.Remove(userName);
        }
    }

    public static NewEvent CreateEvent(
        string type,
        string summary,
        string userName,
        string id,
        TerminalTarget resolved,
        TerminalEventData eventData
    ) =>
        new()
        {
            Type = type,
            Severity = Severity.Info,
            Source = Source.User,
            Summary = summary,
            Actor = userName,
            Cluster = resolved.Cluster,
            Node = resolved.Node,
            Target = resolved.Target,
            Correlation = id,
            Data = JsonSerializer.SerializeToElement(eventData, TerminalJson.Default.TerminalEventData),
        };
}

/// <summary>Payload of the <c>terminal.opened</c> and <c>terminal.closed</c> events.</summary>
internal sealed record TerminalEventData
{
    public required string From { get; init; }

    /// <summary>True for a graphical console; absent otherwise.</summary>
    public bool? Graphical { get; init; }

    public long? Seconds { get; init; }
    public long? BytesTyped { get; init; }

    public long? OutputBytes { get; init; }
    public int? ExitCode { get; init; }

    /// <summary>The file name in the recordings folder.</summary>
    public string? Recording { get; init; }

    /// <summary>Why the recording is incomplete.</summary>
    public string? RecordingError { get; init; }
}

[JsonSourceGenerationOptions(JsonSerializerDefaults.Web, DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull)]
[JsonSerializable(typeof(TerminalEventData))]
internal sealed partial class TerminalJson : JsonSerializerContext;
