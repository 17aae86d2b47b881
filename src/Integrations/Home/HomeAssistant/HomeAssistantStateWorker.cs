using System.Collections.Immutable;
using System.Text.Json;
using Jarvis.Integrations.Notifications;
using Jarvis.Platform.Core;
using Jarvis.Platform.Demo;
using Jarvis.Platform.Events;

namespace Jarvis.Integrations.Home;

/// <summary>An immutable snapshot of the last reported Home Assistant state, replaced on every change.</summary>
internal sealed record HomeSnapshot(
    Uri? Address,
    HomeLinkView Link,
    string Unit,
    ImmutableDictionary<string, HomeEntity> Entities
)
{
    /// <summary>
    /// A snapshot with no entities. Its connection state is "connecting", or "none" if there is no address.
    /// </summary>
    public static HomeSnapshot Initial(Uri? address, bool simulated, DateTimeOffset since) =>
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

/// <summary>Mirrors the Home Assistant state: loads all states once, then applies each change as it arrives.</summary>
internal sealed partial class HomeAssistantStateWorker(
    HomeSettingsStore store,
    HomeAssistantClient client,
    DemoSimulator demo,
    EventLog events,
    TimeProvider time,
    OutboundTransport transport,
    ILogger<HomeAssistantStateWorker> log,
    WorkerSupervisor supervisor
) : Worker(supervisor, "Home Assistant connection"), ISimulatedSource
{
    private static readonly TimeSpan ConnectTimeout = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan MaxRetryDelay = TimeSpan.FromMinutes(1);

    [Limit("Time before a token that Home Assistant rejected is tried again")]
    private static readonly TimeSpan AuthFailureDelay = TimeSpan.FromMinutes(5);
    private volatile HomeSnapshot _current = HomeSnapshot.Initial(null, false, time.GetUtcNow());
    private TaskCompletionSource _nextChange = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private CancellationTokenSource _restart = new();
    private DateTimeOffset? _offlineSince;
    private bool _offlineReported;

    /// <summary>The current snapshot. Never returns data from a previously connected instance.</summary>
    public HomeSnapshot Current =>
        _current is var snapshot && snapshot.Address == store.Address ? snapshot : CreateInitialSnapshot();

    public bool IsSimulated(NewEvent source) => Current.Link.Simulated && SimulatedSources.IsAbout(source, "home");

    /// <summary>Restarts the session after the connection settings have changed.</summary>
    public void Restart() => Interlocked.Exchange(ref _restart, new()).Cancel();

    /// <summary>
    /// Waits until an entity meets the condition or the timeout expires, and returns the entity's state at that point.
    /// </summary>
    public async Task<HomeEntity?> WaitAsync(
        string id,
        Func<HomeEntity, bool> condition,
        TimeSpan timeout,
        CancellationToken cancellationToken
    )
    {
        var startedAt = time.GetTimestamp();
        while (true)
        {
            // Captured before reading the state, so that no change is missed.
            var next = Volatile.Read(ref _nextChange).Task;
            var entity = _current.Entities.GetValueOrDefault(id);
            var remaining = timeout - time.GetElapsedTime(startedAt);
            if (entity is not null && condition(entity) || remaining <= TimeSpan.Zero)
            {
                return entity;
            }

            await next.WaitAsync(remaining, time, cancellationToken)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            cancellationToken.ThrowIfCancellationRequested();
        }
    }

    public override void Dispose()
    {
        base.Dispose();
        _restart.Dispose();
    }

    protected override async Task WorkAsync(CancellationToken stoppingToken)
    {
        // A restart of the worker must not subscribe twice.
        demo.Changed -= Restart;
        demo.Changed += Restart;
        var retryDelay = TimeSpan.FromSeconds(1);
        while (!stoppingToken.IsCancellationRequested)
        {
            using var session = CancellationTokenSource.CreateLinkedTokenSource(
                stoppingToken,
                Volatile.Read(ref _restart).Token
            );
            try
            {
                if (_current.Address != store.Address)
                {
                    _offlineSince = null;
                    _offlineReported = false;
                    Publish(CreateInitialSnapshot());
                }

                if (store.GetAccess() is not { } access)
                {
                    await Task.Delay(Timeout.InfiniteTimeSpan, time, session.Token);
                    continue;
                }

                await RunSessionAsync(access, () => retryDelay = TimeSpan.FromSeconds(1), session.Token);
            }
            catch (Exception) when (session.IsCancellationRequested)
            {
                retryDelay = TimeSpan.FromSeconds(1);
                continue;
            }
            catch (Exception e)
            {
                var isAuthFailure = e is HomeException { IsAuthFailure: true };
                var reason = e switch
                {
                    OperationCanceledException => "Home Assistant did not respond in time.",
                    HomeException => e.Message,
                    _ => $"The connection to Home Assistant failed: {e.GetBaseException().Message}",
                };
                OnDisconnected(reason, isAuthFailure);
                if (isAuthFailure)
                {
                    retryDelay = AuthFailureDelay;
                }
            }

            await Task.Delay(retryDelay, time, session.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            retryDelay = retryDelay * 2 < MaxRetryDelay ? retryDelay * 2 : MaxRetryDelay;
        }

        demo.Changed -= Restart;
    }

    private async Task RunSessionAsync(HomeAccess access, Action onConnected, CancellationToken cancellationToken)
    {
        using var timeout = transport.StartTimeout(ConnectTimeout, cancellationToken);
        var config = await client.GetConfigAsync(access, timeout.Token);
        using var socket = await HomeAssistantSocket.OpenAsync(access, transport, timeout.Token);
        // Subscribe before loading the states, so that no change is missed.
        await socket.SendCommandAsync(
            new() { ["type"] = "subscribe_events", ["event_type"] = "state_changed" },
            timeout.Token
        );
        var statesRequestId = await socket.SendCommandAsync(new() { ["type"] = "get_states" }, timeout.Token);
        var earlyChanges = new Dictionary<string, HomeEntity?>(StringComparer.Ordinal);
        while (true)
        {
            var message = await socket.ReadAsync(timeout.Token);
            if (ParseStateChange(message) is { } change)
            {
                earlyChanges[change.Id] = change.Entity;
            }
            else if (
                HomeAssistantSocket.GetMessageType(message) is "result"
                && message.TryGetProperty("success", out var success)
                && success.ValueKind is JsonValueKind.False
            )
            {
                throw new HomeException(
                    $"Home Assistant did not return its states: "
                        + $"{(message.TryGetProperty("error", out var error) ? error.ToString() : "no reason given")}"
                );
            }
            else if (
                HomeAssistantSocket.GetMessageType(message) is "result"
                && message.TryGetProperty("id", out var id)
                && id.TryGetInt64(out var responseId)
                && responseId == statesRequestId
                && message.TryGetProperty("result", out var states)
                && states.ValueKind is JsonValueKind.Array
            )
            {
                var entities = states
                    .EnumerateArray()
                    .Select(HomeEntity.Parse)
                    .OfType<HomeEntity>()
                    .DistinctBy(e => e.Id)
                    .ToImmutableDictionary(e => e.Id, StringComparer.Ordinal);
                foreach (var (entityId, entity) in earlyChanges)
                {
                    entities = ApplyChange(entities, entityId, entity);
                }

                Publish(
                    new(
                        access.Address,
                        new(HomeLink.Online, time.GetUtcNow(), null, config.Name, config.Version, access.Simulated),
                        config.Unit,
                        entities
                    )
                );
                break;
            }
        }

        onConnected();
        OnConnected();
        while (true)
        {
            if (ParseStateChange(await socket.ReadAsync(cancellationToken)) is not { } change)
            {
                continue;
            }

            var before = _current.Entities.GetValueOrDefault(change.Id);
            Publish(_current with { Entities = ApplyChange(_current.Entities, change.Id, change.Entity) });
            if (change.Entity is { Domain: "lock" } door && before is not null && before.State != door.State)
            {
                PostLockEvent(door);
            }
        }
    }

    private static ImmutableDictionary<string, HomeEntity> ApplyChange(
        ImmutableDictionary<string, HomeEntity> entities,
        string id,
        HomeEntity? updated
    )
    {
        if (updated is null)
        {
            return entities.Remove(id);
        }

        var isStale = entities.TryGetValue(id, out var existing) && existing.UpdatedAt > updated.UpdatedAt;
        return isStale ? entities : entities.SetItem(id, updated);
    }

    /// <summary>A null state means that the entity was removed.</summary>
    private static (string Id, HomeEntity? Entity)? ParseStateChange(JsonElement message) =>
        HomeAssistantSocket.GetMessageType(message) is "event"
        && message.TryGetProperty("event", out var eventElement)
        && eventElement.TryGetProperty("data", out var data)
        && data.TryGetProperty("entity_id", out var id)
        && id.GetString() is { } entity
        && data.TryGetProperty("new_state", out var state)
            ? (entity, HomeEntity.Parse(state))
            : null;

    private HomeSnapshot CreateInitialSnapshot() =>
        HomeSnapshot.Initial(
            store.Address,
            store.Address is { } address && address == demo.Home?.Address,
            time.GetUtcNow()
        );

    private void Publish(HomeSnapshot snapshot)
    {
        _current = snapshot;
        Interlocked.Exchange(ref _nextChange, new(TaskCreationOptions.RunContinuationsAsynchronously)).TrySetResult();
    }

    private void PostLockEvent(HomeEntity door)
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
                Data = JsonSerializer.SerializeToElement(
                    HomeViewMapper.ToView(exposed, door),
                    HomeJson.Default.LockView
                ),
            }
        );
    }

    private void OnDisconnected(string reason, bool isAuthFailure)
    {
        var now = time.GetUtcNow();
        _offlineSince ??= now;
        if (_current.Link.State is not HomeLink.Offline || _current.Link.Reason != reason)
        {
            LogDisconnected(reason);
        }

        Publish(
            _current with
            {
                Link = _current.Link with { State = HomeLink.Offline, Since = _offlineSince.Value, Reason = reason },
            }
        );
        // Home Assistant restarts occasionally, so a short outage is not reported.
        if (_offlineReported || !isAuthFailure && now - _offlineSince < MaxRetryDelay)
        {
            return;
        }

        _offlineReported = events.TryPost(
            new()
            {
                Type = "home.offline",
                Severity = Severity.Warning,
                Source = Source.System,
                Summary = $"Home Assistant is offline: {reason}",
                Data = JsonSerializer.SerializeToElement(_current.Link, HomeJson.Default.HomeLinkView),
            }
        );
    }

    private void OnConnected()
    {
        if (_offlineReported)
        {
            events.TryPost(
                new()
                {
                    Type = "home.online",
                    Severity = Severity.Info,
                    Source = Source.System,
                    Summary = "Home Assistant is back online.",
                    Data = JsonSerializer.SerializeToElement(_current.Link, HomeJson.Default.HomeLinkView),
                }
            );
        }

        _offlineSince = null;
        _offlineReported = false;
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "Not connected to Home Assistant: {Reason}")]
    private partial void LogDisconnected(string reason);
}
