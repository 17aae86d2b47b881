using System.Collections.Immutable;
using System.Text.Json;
using Jarvis.Server.Events;
using Jarvis.Server.Hosting;

namespace Jarvis.Server.SmartHome;

/// <summary>Home Assistant as it was told last, replaced whole with each change.</summary>
internal sealed record HouseNow(
    Uri? Address,
    HomeLinkView Link,
    string Unit,
    ImmutableDictionary<string, HomeEntity> Entities
)
{
    /// <summary>Of which nothing is known yet; none without an address.</summary>
    public static HouseNow Unasked(Uri? address, bool simulated, DateTimeOffset since) =>
        new(
            address,
            new(
                address is null ? HomeLink.None : HomeLink.Connecting,
                since,
                null,
                address?.Authority ?? "",
                "",
                simulated
            ),
            "°C",
            ImmutableDictionary<string, HomeEntity>.Empty
        );
}

/// <summary>Follows Home Assistant for ever: all states once, then each change as it comes.</summary>
internal sealed partial class House(
    HomeStore store,
    HomeAssistantClient client,
    DemoSimulator demo,
    EventLog events,
    TimeProvider time,
    ILogger<House> log
) : BackgroundService
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan Longest = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan AfterRefusal = TimeSpan.FromMinutes(5);
    private volatile HouseNow _now = HouseNow.Unasked(null, false, time.GetUtcNow());
    private TaskCompletionSource _next = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private CancellationTokenSource _anew = new();
    private DateTimeOffset? _lostAt;
    private bool _told;

    /// <summary>Never that of a house that was followed before.</summary>
    public HouseNow Now => _now is var now && now.Address == store.Address ? now : Unasked();

    /// <summary>Begins another session: how Home Assistant is reached has changed.</summary>
    public void Restart() => Interlocked.Exchange(ref _anew, new()).Cancel();

    /// <summary>Waits until an entity is as wanted, and gives it as it is then, or when the time is over.</summary>
    public async Task<HomeEntity?> WaitAsync(
        string id,
        Func<HomeEntity, bool> isSo,
        TimeSpan longest,
        CancellationToken cancellationToken
    )
    {
        var begun = time.GetTimestamp();
        while (true)
        {
            // Taken before the look, so that no change falls between.
            var next = Volatile.Read(ref _next).Task;
            var entity = _now.Entities.GetValueOrDefault(id);
            var left = longest - time.GetElapsedTime(begun);
            if (entity is not null && isSo(entity) || left <= TimeSpan.Zero)
            {
                return entity;
            }

            await next.WaitAsync(left, time, cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            cancellationToken.ThrowIfCancellationRequested();
        }
    }

    public override void Dispose()
    {
        base.Dispose();
        _anew.Dispose();
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        demo.Changed += Restart;
        var pause = TimeSpan.FromSeconds(1);
        while (!stoppingToken.IsCancellationRequested)
        {
            using var session = CancellationTokenSource.CreateLinkedTokenSource(
                stoppingToken,
                Volatile.Read(ref _anew).Token
            );
            try
            {
                await store.LoadAsync(session.Token);
                if (_now.Address != store.Address)
                {
                    (_lostAt, _told) = (null, false);
                    Show(Unasked());
                }

                if (await store.AccessAsync(session.Token) is not { } at)
                {
                    await Task.Delay(Timeout.InfiniteTimeSpan, time, session.Token);
                    continue;
                }

                await FollowAsync(at, () => pause = TimeSpan.FromSeconds(1), session.Token);
            }
            catch (Exception) when (session.IsCancellationRequested)
            {
                pause = TimeSpan.FromSeconds(1);
                continue;
            }
            catch (Exception e)
            {
                var refused = e is HomeException { IsRefused: true };
                Lost(
                    e is OperationCanceledException ? "Home Assistant did not answer in time."
                        : e is HomeException ? e.Message
                        : $"Home Assistant cannot be followed: {e.GetBaseException().Message}",
                    refused
                );
                if (refused)
                {
                    pause = AfterRefusal;
                }
            }

            await Task.Delay(pause, time, session.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            pause = pause * 2 < Longest ? pause * 2 : Longest;
        }

        demo.Changed -= Restart;
    }

    private async Task FollowAsync(HomeAccess at, Action met, CancellationToken cancellationToken)
    {
        using var patience = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        patience.CancelAfter(Patience);
        var config = await client.ConfigAsync(at, patience.Token);
        using var socket = await HomeSocket.OpenAsync(at, patience.Token);
        // It is told of changes before it reads, so that none falls between.
        await socket.AskAsync(
            new() { ["type"] = "subscribe_events", ["event_type"] = "state_changed" },
            patience.Token
        );
        var whole = await socket.AskAsync(new() { ["type"] = "get_states" }, patience.Token);
        var early = new Dictionary<string, HomeEntity?>(StringComparer.Ordinal);
        while (true)
        {
            var message = await socket.ReadAsync(patience.Token);
            if (ChangeIn(message) is { } change)
            {
                early[change.Id] = change.Now;
            }
            else if (
                HomeSocket.TypeOf(message) is "result"
                && message.TryGetProperty("success", out var success)
                && success.ValueKind is JsonValueKind.False
            )
            {
                throw new HomeException(
                    $"Home Assistant does not tell its states: {(message.TryGetProperty("error", out var error) ? error.ToString() : "it does not say why")}"
                );
            }
            else if (
                HomeSocket.TypeOf(message) is "result"
                && message.TryGetProperty("id", out var id)
                && id.TryGetInt64(out var of)
                && of == whole
                && message.TryGetProperty("result", out var states)
                && states.ValueKind is JsonValueKind.Array
            )
            {
                var all = states
                    .EnumerateArray()
                    .Select(HomeEntity.Read)
                    .OfType<HomeEntity>()
                    .DistinctBy(e => e.Id)
                    .ToImmutableDictionary(e => e.Id, StringComparer.Ordinal);
                foreach (var (known, entity) in early)
                {
                    all = Changed(all, known, entity);
                }

                Show(
                    new(
                        at.Address,
                        new(HomeLink.Online, time.GetUtcNow(), null, config.Name, config.Version, at.Simulated),
                        config.Unit,
                        all
                    )
                );
                break;
            }
        }

        met();
        Found();
        while (true)
        {
            if (ChangeIn(await socket.ReadAsync(cancellationToken)) is not { } change)
            {
                continue;
            }

            var before = _now.Entities.GetValueOrDefault(change.Id);
            Show(_now with { Entities = Changed(_now.Entities, change.Id, change.Now) });
            if (change.Now is { Domain: "lock" } door && before is not null && before.State != door.State)
            {
                Tell(door);
            }
        }
    }

    private static ImmutableDictionary<string, HomeEntity> Changed(
        ImmutableDictionary<string, HomeEntity> all,
        string id,
        HomeEntity? now
    ) =>
        now is null ? all.Remove(id)
        : all.TryGetValue(id, out var known) && known.UpdatedAt > now.UpdatedAt ? all
        : all.SetItem(id, now);

    /// <summary>An entity without a state was taken away.</summary>
    private static (string Id, HomeEntity? Now)? ChangeIn(JsonElement message) =>
        HomeSocket.TypeOf(message) is "event"
        && message.TryGetProperty("event", out var happened)
        && happened.TryGetProperty("data", out var data)
        && data.TryGetProperty("entity_id", out var id)
        && id.GetString() is { } entity
        && data.TryGetProperty("new_state", out var state)
            ? (entity, HomeEntity.Read(state))
            : null;

    private HouseNow Unasked() =>
        HouseNow.Unasked(
            store.Address,
            store.Address is { } address && address == demo.House?.Address,
            time.GetUtcNow()
        );

    private void Show(HouseNow now)
    {
        _now = now;
        Interlocked.Exchange(ref _next, new(TaskCreationOptions.RunContinuationsAsynchronously)).TrySetResult();
    }

    private void Tell(HomeEntity door)
    {
        if (
            store.Settings.Entities.FirstOrDefault(e => e.Id == door.Id) is not { } exposed
            || door.State is not ("locked" or "unlocked" or "jammed" or "open")
        )
        {
            return;
        }

        events.TryPost(
            new()
            {
                Type = "home.lock",
                Severity = door.State is "jammed" ? Severity.Warning : Severity.Info,
                Source = Source.System,
                Target = $"home/{door.Id}",
                Summary = $"{exposed.Name} is {door.State}.",
                Data = JsonSerializer.SerializeToElement(Views.Of(exposed, door), HomeJson.Default.LockView),
            }
        );
    }

    private void Lost(string why, bool refused)
    {
        var now = time.GetUtcNow();
        _lostAt ??= now;
        if (_now.Link.State is not HomeLink.Offline || _now.Link.Why != why)
        {
            LogLost(why);
        }

        Show(_now with { Link = _now.Link with { State = HomeLink.Offline, Since = _lostAt.Value, Why = why } });
        // Home Assistant starts anew now and then, which is no news.
        if (_told || !refused && now - _lostAt < Longest)
        {
            return;
        }

        _told = events.TryPost(
            new()
            {
                Type = "home.offline",
                Severity = Severity.Warning,
                Source = Source.System,
                Summary = $"Home Assistant does not answer: {why}",
                Data = JsonSerializer.SerializeToElement(_now.Link, HomeJson.Default.HomeLinkView),
            }
        );
    }

    private void Found()
    {
        if (_told)
        {
            events.TryPost(
                new()
                {
                    Type = "home.online",
                    Severity = Severity.Info,
                    Source = Source.System,
                    Summary = "Home Assistant answers again.",
                    Data = JsonSerializer.SerializeToElement(_now.Link, HomeJson.Default.HomeLinkView),
                }
            );
        }

        (_lostAt, _told) = (null, false);
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "Home Assistant is not followed: {Why}")]
    private partial void LogLost(string why);
}
