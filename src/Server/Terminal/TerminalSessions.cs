using System.Collections.Concurrent;
using System.Globalization;
using System.Text.Json;
using System.Text.Json.Serialization;
using Jarvis.Server.Auth;
using Jarvis.Server.Events;
using Jarvis.Server.Persistence;
using Jarvis.Server.Ssh;
using Microsoft.Extensions.Options;

namespace Jarvis.Server.Terminal;

/// <summary>All terminals that are open. Each is on record before it opens, and once more when it has ended.</summary>
internal sealed class TerminalSessions(
    TerminalPlaces places,
    Sessions sessions,
    EventLog events,
    DataFolder data,
    IOptions<TerminalOptions> options,
    TimeProvider time
) : BackgroundService
{
    public const int MostColumns = 1_000;
    private static readonly TimeSpan Round = TimeSpan.FromSeconds(5);

    /// <summary>So long a terminal waits for its screen to come back.</summary>
    internal static readonly TimeSpan Patience = TimeSpan.FromSeconds(60);

    private readonly ConcurrentDictionary<string, TerminalSession> _open = new(StringComparer.Ordinal);
    private readonly List<string> _people = [];

    /// <summary>Opens a terminal for somebody.</summary>
    /// <param name="user">Who; an operator.</param>
    /// <param name="from">The address of the screen.</param>
    /// <param name="cluster">The cluster's key.</param>
    /// <param name="target"><c>node/NAME</c>, <c>guest/VMID</c> or <c>console/VMID</c>.</param>
    /// <param name="columns">The width of the screen.</param>
    /// <param name="rows">The height of the screen.</param>
    public async Task<(TerminalSession? Session, TerminalRefusal? Refusal)> StartAsync(
        CurrentUser user,
        string from,
        string cluster,
        string target,
        int columns,
        int rows
    )
    {
        if (!IsSize(columns, rows))
        {
            return (null, new("BAD_SIZE", $"A terminal has 1 to {MostColumns} columns and rows."));
        }

        var (session, old) = await SignInAsync(user);
        if (session is null)
        {
            return (null, old);
        }

        var (place, refusal) = places.Find(cluster, target);
        if (place is null)
        {
            return (null, refusal);
        }

        if (Enter(user.Name) is { } full)
        {
            return (null, full);
        }

        try
        {
            return await OpenAsync(user, session, from, place, columns, rows);
        }
        catch (Exception e)
        {
            Leave(user.Name);
            if (Refusal(e) is not { } why)
            {
                throw;
            }

            return (null, why);
        }
    }

    /// <summary>Takes up a terminal of this person that is still open, or ended lately. From another sign-in that is as good as opening it.</summary>
    public async Task<(TerminalSession? Session, TerminalRefusal? Refusal)> TakeUpAsync(CurrentUser user, string id)
    {
        if (Find(id, user) is not { } open)
        {
            return (
                null,
                new(
                    "TERMINAL_GONE",
                    "This terminal is closed: its screen was away for more than a minute, or somebody closed it."
                )
            );
        }

        return open.SignIn != user.Session && await SignInAsync(user) is { Refusal: { } refusal }
            ? (null, refusal)
            : (open, null);
    }

    /// <summary>A terminal of this person that is still open, or ended lately.</summary>
    public TerminalSession? Find(string id, CurrentUser user) =>
        _open.GetValueOrDefault(id) is { } open && open.Person == user.Name ? open : null;

    public static bool IsSize(int columns, int rows) =>
        columns is > 0 and <= MostColumns && rows is > 0 and <= MostColumns;

    public override async Task StopAsync(CancellationToken cancellationToken)
    {
        foreach (var session in _open.Values)
        {
            session.Close("The server stops.");
        }

        Task ended = Task.WhenAll(_open.Values.Select(s => s.Ended));
        await ended.WaitAsync(cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await base.StopAsync(cancellationToken);
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(Round, time);
        while (await timer.WaitForNextTickAsync(stoppingToken))
        {
            foreach (var session in _open.Values)
            {
                session.EndIfLost();
                if (session.Alone >= Patience)
                {
                    if (!Forget(session))
                    {
                        session.Close("Its screen did not come back.");
                    }
                }
                else if (session.Idle >= TimeSpan.FromMinutes(options.Value.IdleMinutes))
                {
                    session.Close($"Nothing was typed and nothing said for {options.Value.IdleMinutes} minutes.");
                }
            }
        }
    }

    /// <summary>The sign-in of somebody who has given the password lately enough for a terminal.</summary>
    private async Task<(LiveSession? Session, TerminalRefusal? Refusal)> SignInAsync(CurrentUser user)
    {
        if (await sessions.FindAsync(user.Session, CancellationToken.None) is not { } session)
        {
            return (null, new("SESSION_ENDED", "The session is over; sign in again."));
        }

        return time.GetUtcNow() - session.PasswordAt <= TimeSpan.FromHours(options.Value.PasswordHours)
            ? (session, null)
            : (
                null,
                new(
                    "PASSWORD_NEEDED",
                    $"The password was given more than {options.Value.PasswordHours} hours ago; a terminal asks for it again."
                )
            );
    }

    private static TerminalRefusal? Refusal(Exception e) =>
        e switch
        {
            SshFailedException ssh => new(
                $"SSH_{JsonNamingPolicy.SnakeCaseUpper.ConvertName(ssh.Trouble.ToString())}",
                ssh.Message
            ),
            ConsoleRefusedException console => console.Refusal,
            EventLogUnavailableException => new(
                "AUDIT_UNAVAILABLE",
                $"Who opens a terminal is put on record, and that cannot be done now. {e.Message}"
            ),
            IOException or UnauthorizedAccessException => new(
                "RECORDING_UNAVAILABLE",
                $"Terminals are recorded, and that cannot be done now. {e.Message}"
            ),
            _ => null,
        };

    private async Task<(TerminalSession?, TerminalRefusal?)> OpenAsync(
        CurrentUser user,
        LiveSession session,
        string from,
        TerminalPlace place,
        int columns,
        int rows
    )
    {
        var id = Guid.NewGuid().ToString("N");
        await events.AppendAsync(
            What(
                "terminal.opened",
                $"{user.Name} opens a terminal on {place.Title} from {from}",
                user.Name,
                id,
                place,
                new() { From = from }
            ),
            CancellationToken.None
        );
        var began = time.GetTimestamp();
        Recording? recording = null;
        try
        {
            if (options.Value.Record)
            {
                recording = Recording.Begin(data, options.Value, time, id, place.Title, columns, rows);
            }

            var open = new TerminalSession(
                id,
                user,
                place,
                await places.OpenAsync(place, columns, rows),
                recording,
                time
            );
            _open[id] = open;
            open.Begin();
            _ = FollowAsync(open, session, from, began);
            return (open, null);
        }
        catch (Exception e) when (Refusal(e) is not null)
        {
            recording?.Dispose();
            events.TryPost(
                What(
                    "terminal.closed",
                    $"The terminal of {user.Name} on {place.Title} did not open: {e.Message}",
                    user.Name,
                    id,
                    place,
                    new() { From = from }
                )
            );
            throw;
        }
    }

    private async Task FollowAsync(TerminalSession open, LiveSession session, string from, long began)
    {
        TerminalNews end;
        await using (session.Ended.Register(() => open.Close("The sign-in ended.")))
        {
            end = await open.Ended;
        }

        var (typed, said) = open.Bytes;
        open.Dispose();
        var how = end switch
        {
            TerminalNews.Exited { Code: { } code } => string.Create(
                CultureInfo.InvariantCulture,
                $"ended with exit code {code}"
            ),
            TerminalNews.Cut cut => $"ended: {cut.Why}",
            _ => "was ended by a signal",
        };
        events.TryPost(
            What(
                "terminal.closed",
                $"The terminal of {open.Person} on {open.Place.Title} {how}",
                open.Person,
                open.Id,
                open.Place,
                new()
                {
                    From = from,
                    Seconds = (long)time.GetElapsedTime(began).TotalSeconds,
                    BytesTyped = typed,
                    BytesSaid = said,
                    ExitCode = (end as TerminalNews.Exited)?.Code,
                    Recording = open.Recording?.Name,
                    RecordingTrouble = open.Recording?.Trouble,
                }
            )
        );
    }

    private TerminalRefusal? Enter(string person)
    {
        lock (_people)
        {
            if (_people.Count(p => p == person) >= options.Value.PerPerson && !MakeRoom(person))
            {
                return new(
                    "TOO_MANY_TERMINALS",
                    $"{person} has {options.Value.PerPerson} terminals open already; close one first."
                );
            }

            if (_people.Count >= options.Value.InAll && !MakeRoom(null))
            {
                return new(
                    "TOO_MANY_TERMINALS",
                    $"{options.Value.InAll} terminals are open already, which is all there may be; somebody has to close one first."
                );
            }

            _people.Add(person);
            return null;
        }
    }

    /// <summary>One that ended is kept for its screen to come back, and with it its place, for as long as nobody needs that.</summary>
    private bool MakeRoom(string? person) =>
        _open
            .Values.Where(s => s.Alone is not null && s.Ended.IsCompleted && (person is null || s.Person == person))
            .MaxBy(s => s.Alone)
            is { } oldest
        && Forget(oldest);

    /// <summary>False while its program runs.</summary>
    private bool Forget(TerminalSession session)
    {
        if (!session.Ended.IsCompleted)
        {
            return false;
        }

        if (_open.TryRemove(session.Id, out _))
        {
            Leave(session.Person);
        }

        return true;
    }

    private void Leave(string person)
    {
        lock (_people)
        {
            _people.Remove(person);
        }
    }

    private static Happening What(
        string type,
        string summary,
        string person,
        string id,
        TerminalPlace place,
        TerminalFacts facts
    ) =>
        new()
        {
            Type = type,
            Severity = Severity.Info,
            Source = Source.User,
            Summary = summary,
            Actor = person,
            Cluster = place.Cluster,
            Node = place.Node,
            Target = place.Target,
            Correlation = id,
            Data = JsonSerializer.SerializeToElement(facts, TerminalJson.Default.TerminalFacts),
        };
}

/// <summary>What is kept of a terminal beside who had it and where.</summary>
internal sealed record TerminalFacts
{
    public required string From { get; init; }
    public long? Seconds { get; init; }
    public long? BytesTyped { get; init; }
    public long? BytesSaid { get; init; }
    public int? ExitCode { get; init; }

    /// <summary>The file in the folder of recordings.</summary>
    public string? Recording { get; init; }

    /// <summary>Why the end of the recording is missing.</summary>
    public string? RecordingTrouble { get; init; }
}

[JsonSourceGenerationOptions(JsonSerializerDefaults.Web, DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull)]
[JsonSerializable(typeof(TerminalFacts))]
internal sealed partial class TerminalJson : JsonSerializerContext;
