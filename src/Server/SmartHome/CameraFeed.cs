using System.Collections.Concurrent;
using System.Text;
using System.Text.Json;
using Jarvis.Server.Events;
using Microsoft.Data.Sqlite;

namespace Jarvis.Server.SmartHome;

/// <summary>Watches the cameras: hears by the broker what they see, asks Frigate itself while nobody speaks there, and has people told of who
/// comes to an entrance.</summary>
internal sealed partial class CameraFeed(
    Nvr nvr,
    CameraStore store,
    Doorman doorman,
    EventLog events,
    TimeProvider time,
    ILogger<CameraFeed> log
) : BackgroundService
{
    private const int RoundsPerConfiguration = 10;
    private const int MissesUntilOffline = 2;
    private const int MostRead = 100;
    private const int MostLate = 1_000;
    internal static readonly TimeSpan AskEvery = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan Idle = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan LookEvery = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan LongestPause = TimeSpan.FromSeconds(30);

    /// <summary>Frigate tells at least its figures every minute.</summary>
    private static readonly TimeSpan Silence = TimeSpan.FromMinutes(3);
    private static readonly SightingQuery LastPeople = new() { Label = "person", Limit = MostRead };
    private readonly Dictionary<string, int> _misses = new(StringComparer.Ordinal);
    private readonly HashSet<string> _offline = new(StringComparer.Ordinal);

    /// <summary>Who could not be told of yet, since events were not stored.</summary>
    private readonly ConcurrentQueue<(Happening What, DateTimeOffset Until)> _late = new();
    private volatile CameraBoard _now = new();
    private volatile bool _told;
    private long _heardAt;
    private int _gaps;
    private double _faceScore = 1;

    /// <summary>Who came before it is history.</summary>
    private DateTimeOffset _since;
    private volatile bool _learnt;
    private Task _remembered = Task.CompletedTask;

    public CameraBoard Now => _now;

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        _remembered = RememberAsync(stoppingToken);
        // Who came while the server was started anew is news.
        var since = time.GetUtcNow() - Doorman.Fresh;
        while (!stoppingToken.IsCancellationRequested)
        {
            var news = nvr.News;
            try
            {
                if (await nvr.FindAsync(stoppingToken) is { } line)
                {
                    // What the demo tells of before it began never was.
                    _since = line.Simulated ? time.GetUtcNow() : since;
                    await WatchAsync(line, stoppingToken);
                    since = time.GetUtcNow() - AskEvery;
                    if (line.Gone.IsCancellationRequested)
                    {
                        continue;
                    }
                }
                else
                {
                    _now = new();
                    since = time.GetUtcNow();
                }
            }
            catch (NvrException e)
            {
                // There may well be cameras, and whoever looks is to know why they are not shown.
                _now = new() { IsSetUp = true, Trouble = e.Message };
            }
            catch (OperationCanceledException) when (stoppingToken.IsCancellationRequested)
            {
                return;
            }

            await Task.WhenAny(news, Task.Delay(Idle, time, stoppingToken));
        }
    }

    private async Task WatchAsync(NvrLine line, CancellationToken stoppingToken)
    {
        using var watching = CancellationTokenSource.CreateLinkedTokenSource(stoppingToken, line.Gone);
        var stop = watching.Token;
        _now = new() { IsSetUp = true, IsSimulated = line.Simulated };
        (_told, _learnt) = (false, false);
        _misses.Clear();
        _offline.Clear();
        Task[] parts =
        [
            LookAsync(line, stop),
            AskAsync(line, stop),
            HearAsync(line, stop),
            AwaitFacesAsync(line, stop),
        ];
        await Task.WhenAny(parts);
        await watching.CancelAsync();
        foreach (var part in parts)
        {
            try
            {
                await part;
            }
            catch (OperationCanceledException)
            {
                // It was told to end.
            }
            catch (Exception e)
            {
                LogFailed(e, e.Message);
            }
        }
    }

    /// <summary>Looks whether pictures come from each camera.</summary>
    private async Task LookAsync(NvrLine line, CancellationToken cancellationToken)
    {
        NvrConfiguration? known = null;
        for (var round = 0; ; round++)
        {
            try
            {
                if (known is null || round % RoundsPerConfiguration == 0)
                {
                    known = await line.Client.ConfigurationAsync(cancellationToken);
                }

                _faceScore = known.FaceScore;
                var (rates, version) = await line.Client.StatsAsync(cancellationToken);
                await JudgeAsync("", "Frigate", works: true, null);
                foreach (var camera in known.Cameras.Where(c => c.Enabled))
                {
                    await JudgeAsync(
                        camera.Name,
                        camera.Title,
                        rates.GetValueOrDefault(camera.Name) > 0,
                        "no pictures come from it"
                    );
                }

                Show(now =>
                    now with
                    {
                        Trouble = null,
                        Version = version,
                        Cameras =
                        [
                            .. known.Cameras.Select(c => new CameraNow(
                                c.Name,
                                c.Title,
                                c.Enabled,
                                c.Enabled ? rates.GetValueOrDefault(c.Name) > 0 : null,
                                c.Stream
                            )),
                        ],
                    }
                );
            }
            catch (NvrException e)
            {
                await JudgeAsync("", "Frigate", works: false, e.Message);
                Show(now =>
                    now with
                    {
                        Trouble = e.Message,
                        Cameras = [.. now.Cameras.Select(c => c with { Online = null })],
                    }
                );
            }

            await Task.Delay(LookEvery, time, cancellationToken);
            // The demo may be over, and with it this line.
            if (line.Simulated)
            {
                await nvr.FindAsync(cancellationToken);
            }
        }
    }

    private async Task JudgeAsync(string camera, string title, bool works, string? why)
    {
        var misses = _misses[camera] = works ? 0 : _misses.GetValueOrDefault(camera) + 1;
        if (works ? !_offline.Remove(camera) : misses < MissesUntilOffline || !_offline.Add(camera))
        {
            return;
        }

        var target = camera.Length == 0 ? null : $"camera/{camera}";
        await WriteAsync(
            new()
            {
                Type = works ? "camera.online" : "camera.offline",
                Severity = works ? Severity.Info : Severity.Warning,
                Source = Source.Monitor,
                Target = target,
                Summary = works ? $"{title} can be seen again." : $"{title} cannot be seen: {why}",
                Data = JsonSerializer.SerializeToElement(
                    new CameraSight(camera.Length == 0 ? null : camera, title, why),
                    CamerasJson.Default.CameraSight
                ),
            }
        );
    }

    /// <summary>Reads of whom people were told before the server was started anew, so that they are told of nobody twice.</summary>
    private async Task RememberAsync(CancellationToken cancellationToken)
    {
        while (true)
        {
            try
            {
                var pause = TimeSpan.FromMinutes((await store.RulesAsync(cancellationToken)).PauseMinutes);
                var page = await events.ReadAsync(
                    new()
                    {
                        Type = "camera",
                        From = time.GetUtcNow() - (pause > Doorman.Fresh ? pause : Doorman.Fresh),
                        Limit = EventQuery.MaxLimit,
                    },
                    cancellationToken
                );
                foreach (var (_, at, what) in page.Items.Reverse())
                {
                    if (
                        what
                        is not {
                            Type: "camera.person" or "camera.face",
                            Correlation: { } id,
                            Target: { } target,
                            Data: { } data
                        }
                    )
                    {
                        continue;
                    }

                    var (seen, told) = (
                        new Sighting
                        {
                            Id = id,
                            Camera = target["camera/".Length..],
                            Label = "person",
                            Start = at,
                        },
                        what.Type is "camera.person"
                    );
                    doorman.Remember(new(seen, Sighting.Text(data, told ? "who" : "name")), told);
                }

                return;
            }
            catch (Exception e) when (e is EventLogUnavailableException or SqliteException)
            {
                LogUnread(e.Message);
            }

            await Task.Delay(AskEvery, time, cancellationToken);
        }
    }

    /// <summary>Asks Frigate what it saw: once to know what was before, and whenever nobody tells by the broker or something may have fallen between.</summary>
    private async Task AskAsync(NvrLine line, CancellationToken cancellationToken)
    {
        await _remembered.WaitAsync(cancellationToken);
        for (var (closed, read) = (-1, -1); ; )
        {
            if (_told && time.GetElapsedTime(Interlocked.Read(ref _heardAt)) > Silence)
            {
                Fall("Nothing was heard from Frigate by its broker for some minutes.");
            }

            var gaps = Volatile.Read(ref _gaps);
            // Frigate lists people a moment after they came, so whatever may have fallen between is asked for twice.
            if ((!_learnt || !_told || closed != gaps) && await ReadAsync(line, cancellationToken))
            {
                (closed, read) = (read == gaps ? gaps : closed, gaps);
            }

            await Task.Delay(AskEvery, time, cancellationToken);
        }
    }

    /// <summary>False when Frigate does not say what it saw.</summary>
    private async Task<bool> ReadAsync(NvrLine line, CancellationToken cancellationToken)
    {
        try
        {
            var seen = await line.Client.SightingsAsync(LastPeople, cancellationToken);
            if (!_learnt)
            {
                doorman.Learn(seen, _since, await store.RulesAsync(cancellationToken));
            }

            _learnt = true;
            foreach (var one in seen.Reverse())
            {
                await SeeAsync(one, cancellationToken);
            }

            return true;
        }
        catch (NvrException e)
        {
            LogUnread(e.Message);
            return false;
        }
    }

    /// <summary>Keeps a connection to the broker, if there is one, for ever.</summary>
    private async Task HearAsync(NvrLine line, CancellationToken cancellationToken)
    {
        if (line.Place.Broker is null)
        {
            await Task.Delay(Timeout.InfiniteTimeSpan, time, cancellationToken);
        }

        await _remembered.WaitAsync(cancellationToken);
        for (var pause = TimeSpan.FromSeconds(1); ; pause = pause * 2 < LongestPause ? pause * 2 : LongestPause)
        {
            try
            {
                await using var broker = await BrokerLine.OpenAsync(
                    line.Place.Broker!,
                    line.BrokerPassword,
                    message => TakeAsync(message, cancellationToken),
                    cancellationToken
                );
                pause = TimeSpan.FromSeconds(0.5);
                Show(now => now with { BrokerTrouble = "Connected; Frigate has said nothing there yet." });
                await broker.Lost.WaitAsync(cancellationToken);
                Fall("The connection to the broker was lost.");
            }
            catch (NvrException e)
            {
                Fall(e.Message);
            }

            await Task.Delay(pause, time, cancellationToken);
        }
    }

    private async Task TakeAsync(BrokerMessage message, CancellationToken cancellationToken)
    {
        try
        {
            // A broker that was started anew may go on telling that Frigate is there, which has yet to come back to it.
            if (!message.Kept)
            {
                Rise();
            }

            if (
                message is { Topic: "available", Kept: false }
                && Encoding.UTF8.GetString(message.Body.Span) is "offline"
            )
            {
                Fall("Frigate has left its broker.");
            }

            if (message.Topic is not ("events" or "tracked_object_update"))
            {
                return;
            }

            var told = JsonElement.Parse(message.Body.Span);
            if (told.ValueKind is not JsonValueKind.Object)
            {
                return;
            }

            if (message.Topic is "events")
            {
                if (!told.TryGetProperty("after", out var after) || Sighting.Read(after) is not { } seen)
                {
                    return;
                }

                // Anybody may write to a broker, and a camera may be new: Frigate itself is asked of those that are not known.
                if (_now.Cameras.Any(c => c.Name == seen.Camera))
                {
                    await SeeAsync(seen, cancellationToken);
                }
                else
                {
                    Interlocked.Increment(ref _gaps);
                }
            }
            else if (
                Sighting.Text(told, "type") is "face"
                && Sighting.Text(told, "id") is { } id
                && told.TryGetProperty("name", out var label)
                && Sighting.NameIn(label) is { } name
                && Sighting.Number(told, "score") >= _faceScore
            )
            {
                var rules = await store.RulesAsync(cancellationToken);
                await TellAsync(doorman.Recognise(id, name, rules));
            }
        }
        catch (JsonException)
        {
            // Anybody may write to a broker.
        }
        catch (Exception e) when (e is SqliteException or OperationCanceledException)
        {
            LogUnread(e.Message);
        }
    }

    private async Task SeeAsync(Sighting seen, CancellationToken cancellationToken) =>
        await TellAsync(doorman.See(seen, await store.RulesAsync(cancellationToken)));

    /// <summary>Tells of those whose faces nobody recognised in time.</summary>
    private async Task AwaitFacesAsync(NvrLine line, CancellationToken cancellationToken)
    {
        var (often, seldom) = (TimeSpan.FromMilliseconds(250), TimeSpan.FromSeconds(1));
        while (true)
        {
            await Task.Delay(doorman.NextDue is null ? seldom : often, time, cancellationToken);
            await TellLateAsync();
            var asked = time.GetUtcNow();
            if (!(doorman.NextDue <= asked))
            {
                continue;
            }

            // Without the broker nobody has told yet whom Frigate recognised since it was last asked.
            if (!_told)
            {
                await ReadAsync(line, cancellationToken);
            }

            foreach (var arrival in doorman.Due(await store.RulesAsync(cancellationToken), asked))
            {
                await TellAsync((arrival, null));
            }
        }
    }

    private async Task TellAsync((Arrival? Told, Arrival? Face) of)
    {
        if (of.Face is { Seen: var face, Who: { } name })
        {
            await WriteAsync(
                new()
                {
                    Type = "camera.face",
                    Severity = Severity.Info,
                    Source = Source.Monitor,
                    Target = $"camera/{face.Camera}",
                    Correlation = face.Id,
                    Summary = $"{name} was recognised by the camera {TitleOf(face.Camera)}.",
                    Data = JsonSerializer.SerializeToElement(
                        new CameraFace(name, face.Camera, face.Score, face.Id, face.Start),
                        CamerasJson.Default.CameraFace
                    ),
                },
                face.Start + Doorman.Fresh
            );
        }

        if (of.Told is not var (seen, who))
        {
            return;
        }

        await WriteAsync(
            new()
            {
                Type = "camera.person",
                Severity = who is null ? Severity.Warning : Severity.Info,
                Source = Source.Monitor,
                Target = $"camera/{seen.Camera}",
                Correlation = seen.Id,
                Summary = $"{who ?? "Somebody unknown"} is at the camera {TitleOf(seen.Camera)}.",
                Data = JsonSerializer.SerializeToElement(
                    new CameraPerson(
                        seen.Id,
                        seen.Camera,
                        TitleOf(seen.Camera),
                        who,
                        who is not null,
                        seen.Score,
                        seen.Zones.Count > 0 ? seen.Zones[0] : null,
                        seen.Start,
                        CameraMedia.ThumbnailOf(seen.Id)
                    ),
                    CamerasJson.Default.CameraPerson
                ),
            },
            seen.Start + Doorman.Fresh
        );
    }

    private string TitleOf(string camera) =>
        _now.Cameras.FirstOrDefault(c => c.Name == camera)?.Title ?? FrigateClient.Title(camera, null);

    /// <param name="what">What happened.</param>
    /// <param name="until">Until when it is worth telling, if it cannot be stored now.</param>
    private async Task WriteAsync(Happening what, DateTimeOffset until = default)
    {
        try
        {
            await events.AppendAsync(what, CancellationToken.None);
        }
        catch (EventLogUnavailableException) when (until > time.GetUtcNow() && _late.Count < MostLate)
        {
            _late.Enqueue((what, until));
        }
        catch (EventLogUnavailableException e)
        {
            LogUntold(what.Type, e.Message);
        }
    }

    /// <summary>Tells of those who were seen while events could not be stored, in their order.</summary>
    private async Task TellLateAsync()
    {
        while (_late.TryPeek(out var next))
        {
            try
            {
                await events.AppendAsync(next.What, CancellationToken.None);
            }
            catch (EventLogUnavailableException e)
            {
                if (next.Until > time.GetUtcNow())
                {
                    return;
                }

                LogUntold(next.What.Type, e.Message);
            }

            _late.TryDequeue(out _);
        }
    }

    /// <summary>Frigate itself speaks by the broker; what happened since it was last asked is asked for.</summary>
    private void Rise()
    {
        Interlocked.Exchange(ref _heardAt, time.GetTimestamp());
        if (_told)
        {
            return;
        }

        _told = true;
        Interlocked.Increment(ref _gaps);
        Show(now => now with { IsTold = true, BrokerTrouble = null });
    }

    private void Fall(string why)
    {
        _told = false;
        Show(now => now with { IsTold = false, BrokerTrouble = why });
    }

    private void Show(Func<CameraBoard, CameraBoard> change)
    {
        CameraBoard before;
        do
        {
            before = _now;
        } while (Interlocked.CompareExchange(ref _now, change(before), before) != before);
    }

    [LoggerMessage(Level = LogLevel.Error, Message = "Watching the cameras failed, and begins anew: {Why}")]
    private partial void LogFailed(Exception failure, string why);

    [LoggerMessage(Level = LogLevel.Debug, Message = "What the cameras saw could not be read: {Why}")]
    private partial void LogUnread(string why);

    [LoggerMessage(Level = LogLevel.Warning, Message = "{Type} could not be stored, and nobody is told: {Why}")]
    private partial void LogUntold(string type, string why);
}
