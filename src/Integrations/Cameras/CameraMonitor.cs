using System.Collections.Concurrent;
using System.Data.Common;
using System.Text;
using System.Text.Json;
using Jarvis.Integrations.Notifications;
using Jarvis.Platform.Core;
using Jarvis.Platform.Demo;
using Jarvis.Platform.Events;

namespace Jarvis.Integrations.Cameras;

/// <summary>
/// Monitors the cameras and publishes events for visitors at entrances. Receives detections over MQTT, and polls
/// Frigate while MQTT is inactive.
/// </summary>
internal sealed partial class CameraMonitor(
    NvrConnectionProvider connections,
    DemoSimulator demo,
    Documents<CameraRules> cameraRules,
    VisitorAlertDebouncer debouncer,
    EventLog events,
    OutboundTransport transport,
    TimeProvider time,
    ILogger<CameraMonitor> log,
    WorkerSupervisor supervisor
) : Worker(supervisor, "cameras"), ISimulatedSource
{
    private const int ChecksPerConfigRefresh = 10;
    private const int FailuresUntilOffline = 2;
    private const int MaxDetectionsPerPoll = 100;
    private const int MaxDeferredEvents = 1_000;

    [Limit("Time between two polls of Frigate without MQTT")]
    internal static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan RetryInterval = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan StatusCheckInterval = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan MaxReconnectDelay = TimeSpan.FromSeconds(30);

    /// <summary>Frigate publishes its stats at least once a minute.</summary>
    private static readonly TimeSpan MqttIdleTimeout = TimeSpan.FromMinutes(3);
    private static readonly DetectionQuery RecentPeopleQuery = new() { Label = "person", Limit = MaxDetectionsPerPoll };
    private readonly Dictionary<string, int> _failureCounts = new(StringComparer.Ordinal);
    private readonly HashSet<string> _offline = new(StringComparer.Ordinal);

    /// <summary>Visitor events that are waiting because the event log was unavailable.</summary>
    private readonly ConcurrentQueue<(NewEvent Event, DateTimeOffset Until)> _deferredEvents = new();
    private volatile CameraSystemStatus _status = new();
    private volatile bool _isMqttActive;
    private long _lastMessageAt;
    private int _gapCount;
    private double _faceThreshold = 1;

    /// <summary>Detections before this time trigger no notification.</summary>
    private DateTimeOffset _since;
    private volatile bool _hasBaseline;
    private Task _historyRestored = Task.CompletedTask;

    public CameraSystemStatus Status => _status;

    public bool IsSimulated(NewEvent source) => Status.IsSimulated && SimulatedSources.IsAbout(source, "camera");

    protected override async Task WorkAsync(CancellationToken stoppingToken)
    {
        // A restart of the worker must not subscribe twice.
        demo.Changed -= connections.SignalChange;
        demo.Changed += connections.SignalChange;
        _historyRestored = RestoreHistoryAsync(stoppingToken);
        // Visitors who arrived during a server restart are still reported.
        var since = time.GetUtcNow() - VisitorAlertDebouncer.MaxDetectionAge;
        while (!stoppingToken.IsCancellationRequested)
        {
            var changed = connections.Changed;
            try
            {
                if (await connections.FindAsync(stoppingToken) is { } connection)
                {
                    // The demo's detections from before its start are synthetic history.
                    _since = connection.Simulated ? time.GetUtcNow() : since;
                    await WatchAsync(connection, stoppingToken);
                    since = time.GetUtcNow() - PollInterval;
                    if (connection.Closed.IsCancellationRequested)
                    {
                        continue;
                    }
                }
                else
                {
                    _status = new();
                    if (demo.Home is null)
                    {
                        await changed.WaitAsync(stoppingToken);
                    }

                    since = time.GetUtcNow();
                }
            }
            catch (NvrException e)
            {
                // Cameras may be configured, so the UI must be able to explain why they are not shown.
                _status = new() { IsConfigured = true, Error = e.Message };
            }
            catch (OperationCanceledException) when (stoppingToken.IsCancellationRequested)
            {
                return;
            }

            await Task.WhenAny(changed, Task.Delay(RetryInterval, time, stoppingToken));
        }
    }

    private async Task WatchAsync(NvrConnection connection, CancellationToken stoppingToken)
    {
        using var watching = CancellationTokenSource.CreateLinkedTokenSource(stoppingToken, connection.Closed);
        var cancellationToken = watching.Token;
        _status = new() { IsConfigured = true, IsSimulated = connection.Simulated };
        _isMqttActive = false;
        _hasBaseline = false;
        _failureCounts.Clear();
        _offline.Clear();
        Task[] loops =
        [
            CheckStatusLoopAsync(connection, cancellationToken),
            PollLoopAsync(connection, cancellationToken),
            MqttLoopAsync(connection, cancellationToken),
            FaceTimeoutLoopAsync(connection, cancellationToken),
        ];
        await Task.WhenAny(loops);
        await watching.CancelAsync();
        foreach (var loop in loops)
        {
            try
            {
                await loop;
            }
            catch (OperationCanceledException)
            {
                // Expected: the loop was cancelled.
            }
            catch (Exception e)
            {
                LogFailed(e, e.Message);
            }
        }
    }

    /// <summary>Periodically checks whether each camera delivers frames.</summary>
    private async Task CheckStatusLoopAsync(NvrConnection connection, CancellationToken cancellationToken)
    {
        NvrConfiguration? configuration = null;
        for (var iteration = 0; ; iteration++)
        {
            try
            {
                if (configuration is null || iteration % ChecksPerConfigRefresh == 0)
                {
                    configuration = await connection.Client.GetConfigurationAsync(cancellationToken);
                }

                _faceThreshold = configuration.FaceThreshold;
                var (rates, version) = await connection.Client.GetStatsAsync(cancellationToken);
                // The status changes first, because clients read it when they receive the event.
                UpdateStatus(status =>
                    status with
                    {
                        Error = null,
                        Version = version,
                        Cameras =
                        [
                            .. configuration.Cameras.Select(c => new CameraStatus(
                                c.Name,
                                c.Title,
                                c.Enabled,
                                c.Enabled ? rates.GetValueOrDefault(c.Name) > 0 : null,
                                c.Stream
                            )),
                        ],
                    }
                );
                await UpdateAvailabilityAsync("", "Frigate", isOnline: true, null);
                foreach (var camera in configuration.Cameras.Where(c => c.Enabled))
                {
                    await UpdateAvailabilityAsync(
                        camera.Name,
                        camera.Title,
                        rates.GetValueOrDefault(camera.Name) > 0,
                        "no frames are being received"
                    );
                }
            }
            catch (NvrException e)
            {
                UpdateStatus(status =>
                    status with
                    {
                        Error = e.Message,
                        Cameras = [.. status.Cameras.Select(c => c with { Online = null })],
                    }
                );
                await UpdateAvailabilityAsync("", "Frigate", isOnline: false, e.Message);
            }

            await Task.Delay(StatusCheckInterval, time, cancellationToken);
            // The demo may have ended, which closes this connection.
            if (connection.Simulated)
            {
                await connections.FindAsync(cancellationToken);
            }
        }
    }

    private async Task UpdateAvailabilityAsync(string camera, string title, bool isOnline, string? reason)
    {
        var failures = _failureCounts[camera] = isOnline ? 0 : _failureCounts.GetValueOrDefault(camera) + 1;
        if (isOnline ? !_offline.Remove(camera) : failures < FailuresUntilOffline || !_offline.Add(camera))
        {
            return;
        }

        var target = camera.Length == 0 ? null : $"camera/{camera}";
        await AppendEventAsync(
            new()
            {
                Type = isOnline ? "camera.online" : "camera.offline",
                Severity = isOnline ? Severity.Info : Severity.Warning,
                Source = Source.Monitor,
                Target = target,
                Summary = isOnline ? $"{title} is back online." : $"{title} is offline: {reason}",
                Data = JsonSerializer.SerializeToElement(
                    new CameraStatusEventData(camera.Length == 0 ? null : camera, title, reason),
                    CamerasJson.Default.CameraStatusEventData
                ),
            }
        );
    }

    /// <summary>Loads the visitors reported before a restart, so that none is reported twice.</summary>
    private async Task RestoreHistoryAsync(CancellationToken cancellationToken)
    {
        while (true)
        {
            try
            {
                var pause = TimeSpan.FromMinutes((await cameraRules.GetAsync(cancellationToken)).PauseMinutes);
                var page = await events.ReadAsync(
                    new()
                    {
                        Type = "camera",
                        From =
                            time.GetUtcNow()
                            - (
                                pause > VisitorAlertDebouncer.MaxDetectionAge
                                    ? pause
                                    : VisitorAlertDebouncer.MaxDetectionAge
                            ),
                        Limit = EventQuery.MaxLimit,
                    },
                    cancellationToken
                );
                foreach (var (_, at, storedEvent) in page.Items.Reverse())
                {
                    if (
                        storedEvent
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

                    var detection = new FrigateDetection
                    {
                        Id = id,
                        Camera = target["camera/".Length..],
                        Label = "person",
                        Start = at,
                    };
                    var isPersonEvent = storedEvent.Type is "camera.person";
                    debouncer.Restore(
                        new(detection, JsonFields.GetString(data, isPersonEvent ? "who" : "name")),
                        isPersonEvent
                    );
                }

                return;
            }
            catch (Exception e) when (e is EventLogUnavailableException or DbException)
            {
                LogReadFailed(e.Message);
            }

            await Task.Delay(PollInterval, time, cancellationToken);
        }
    }

    /// <summary>
    /// Polls Frigate for detections: once for a baseline, then whenever MQTT is inactive or messages may have been
    /// missed.
    /// </summary>
    private async Task PollLoopAsync(NvrConnection connection, CancellationToken cancellationToken)
    {
        await _historyRestored.WaitAsync(cancellationToken);
        for (var (closedGaps, polledGaps) = (-1, -1); ; )
        {
            if (_isMqttActive && time.GetElapsedTime(Interlocked.Read(ref _lastMessageAt)) > MqttIdleTimeout)
            {
                MarkMqttInactive("No MQTT messages have arrived from Frigate for several minutes.");
            }

            var gaps = Volatile.Read(ref _gapCount);
            // Frigate lists a person shortly after detecting them, so each gap is polled twice.
            if (
                (!_hasBaseline || !_isMqttActive || closedGaps != gaps)
                && await PollDetectionsAsync(connection, cancellationToken)
            )
            {
                closedGaps = polledGaps == gaps ? gaps : closedGaps;
                polledGaps = gaps;
            }

            await Task.Delay(PollInterval, time, cancellationToken);
        }
    }

    /// <summary>Returns false if the detections could not be read from Frigate.</summary>
    private async Task<bool> PollDetectionsAsync(NvrConnection connection, CancellationToken cancellationToken)
    {
        try
        {
            var detections = await connection.Client.GetDetectionsAsync(RecentPeopleQuery, cancellationToken);
            if (!_hasBaseline)
            {
                debouncer.SetBaseline(detections, _since, await cameraRules.GetAsync(cancellationToken));
            }

            _hasBaseline = true;
            foreach (var detection in detections.Reverse())
            {
                await HandleDetectionAsync(detection, cancellationToken);
            }

            return true;
        }
        catch (NvrException e)
        {
            LogReadFailed(e.Message);
            return false;
        }
    }

    /// <summary>Maintains the connection to the MQTT broker, if one is configured, until cancelled.</summary>
    private async Task MqttLoopAsync(NvrConnection connection, CancellationToken cancellationToken)
    {
        if (connection.Settings.Broker is null)
        {
            await Task.Delay(Timeout.InfiniteTimeSpan, time, cancellationToken);
        }

        await _historyRestored.WaitAsync(cancellationToken);
        for (
            var delay = TimeSpan.FromSeconds(1);
            ;
            delay = delay * 2 < MaxReconnectDelay ? delay * 2 : MaxReconnectDelay
        )
        {
            try
            {
                await using var broker = await FrigateMqttSubscriber.OpenAsync(
                    connection.Settings.Broker!,
                    connection.BrokerPassword,
                    message => HandleMessageAsync(message, cancellationToken),
                    transport,
                    cancellationToken
                );
                delay = TimeSpan.FromSeconds(0.5);
                UpdateStatus(status => status with { BrokerError = "Connected. No messages from Frigate yet." });
                await broker.Disconnected.WaitAsync(cancellationToken);
                MarkMqttInactive("The connection to the broker was lost.");
            }
            catch (NvrException e)
            {
                MarkMqttInactive(e.Message);
            }

            await Task.Delay(delay, time, cancellationToken);
        }
    }

    private async Task HandleMessageAsync(BrokerMessage message, CancellationToken cancellationToken)
    {
        try
        {
            // A restarted broker may still hold a retained "online" message before Frigate has reconnected.
            if (!message.IsRetained)
            {
                MarkMqttActive();
            }

            if (
                message is { Topic: "available", IsRetained: false }
                && Encoding.UTF8.GetString(message.Body.Span) is "offline"
            )
            {
                MarkMqttInactive("Frigate disconnected from the broker.");
            }

            if (message.Topic is not ("events" or "tracked_object_update"))
            {
                return;
            }

            var payload = JsonElement.Parse(message.Body.Span);
            if (payload.ValueKind is not JsonValueKind.Object)
            {
                return;
            }

            if (message.Topic is "events")
            {
                if (
                    !payload.TryGetProperty("after", out var after)
                    || FrigateDetection.Parse(after) is not { } detection
                )
                {
                    return;
                }

                // Any client can publish to the broker, and the camera may be new, so an unknown camera triggers a poll
                // of Frigate instead.
                if (_status.Cameras.Any(c => c.Name == detection.Camera))
                {
                    await HandleDetectionAsync(detection, cancellationToken);
                }
                else
                {
                    Interlocked.Increment(ref _gapCount);
                }
            }
            else if (
                JsonFields.GetString(payload, "type") is "face"
                && JsonFields.GetString(payload, "id") is { } id
                && payload.TryGetProperty("name", out var label)
                && FrigateDetection.ParseSubLabel(label) is { } name
                && JsonFields.GetNumber(payload, "score") >= _faceThreshold
            )
            {
                var rules = await cameraRules.GetAsync(cancellationToken);
                await PublishAsync(debouncer.OnFaceRecognized(id, name, rules));
            }
        }
        catch (JsonException)
        {
            // Any client can publish to the broker, so malformed messages are ignored.
        }
        catch (Exception e) when (e is DbException or OperationCanceledException)
        {
            LogReadFailed(e.Message);
        }
    }

    private async Task HandleDetectionAsync(FrigateDetection detection, CancellationToken cancellationToken) =>
        await PublishAsync(debouncer.OnDetection(detection, await cameraRules.GetAsync(cancellationToken)));

    /// <summary>Reports visitors whose faces were not recognized in time.</summary>
    private async Task FaceTimeoutLoopAsync(NvrConnection connection, CancellationToken cancellationToken)
    {
        var shortInterval = TimeSpan.FromMilliseconds(250);
        var longInterval = TimeSpan.FromSeconds(1);
        while (true)
        {
            await Task.Delay(debouncer.NextDue is null ? longInterval : shortInterval, time, cancellationToken);
            await FlushDeferredEventsAsync();
            var checkedAt = time.GetUtcNow();
            if (!(debouncer.NextDue <= checkedAt))
            {
                continue;
            }

            // Without MQTT, faces recognized since the last poll are not known yet.
            if (!_isMqttActive)
            {
                await PollDetectionsAsync(connection, cancellationToken);
            }

            foreach (var visitor in debouncer.TakeDue(await cameraRules.GetAsync(cancellationToken), checkedAt))
            {
                await PublishAsync((visitor, null));
            }
        }
    }

    private async Task PublishAsync((VisitorDetection? Alert, VisitorDetection? Face) result)
    {
        if (result.Face is { Detection: var face, Name: { } name })
        {
            await AppendEventAsync(
                new()
                {
                    Type = "camera.face",
                    Severity = Severity.Info,
                    Source = Source.Monitor,
                    Target = $"camera/{face.Camera}",
                    Correlation = face.Id,
                    Summary = $"Camera {GetTitle(face.Camera)} recognized {name}.",
                    Data = JsonSerializer.SerializeToElement(
                        new CameraFaceEventData(name, face.Camera, face.Score, face.Id, face.Start),
                        CamerasJson.Default.CameraFaceEventData
                    ),
                },
                face.Start + VisitorAlertDebouncer.MaxDetectionAge
            );
        }

        if (result.Alert is not var (detection, personName))
        {
            return;
        }

        await AppendEventAsync(
            new()
            {
                Type = "camera.person",
                Severity = personName is null ? Severity.Warning : Severity.Info,
                Source = Source.Monitor,
                Target = $"camera/{detection.Camera}",
                Correlation = detection.Id,
                Summary = $"{personName ?? "An unknown person"} is at the camera {GetTitle(detection.Camera)}.",
                Data = JsonSerializer.SerializeToElement(
                    new CameraPersonEventData(
                        detection.Id,
                        detection.Camera,
                        GetTitle(detection.Camera),
                        personName,
                        personName is not null,
                        detection.Score,
                        detection.Zones.Count > 0 ? detection.Zones[0] : null,
                        detection.Start,
                        CameraMediaEndpoints.ThumbnailPath(detection.Id),
                        Status.IsSimulated
                    ),
                    CamerasJson.Default.CameraPersonEventData
                ),
            },
            detection.Start + VisitorAlertDebouncer.MaxDetectionAge
        );
    }

    private string GetTitle(string camera) =>
        _status.Cameras.FirstOrDefault(c => c.Name == camera)?.Title ?? FrigateClient.FormatTitle(camera, null);

    /// <param name="newEvent">The event to store.</param>
    /// <param name="expiresAt">The deadline for retrying if the event cannot be stored now.</param>
    private async Task AppendEventAsync(NewEvent newEvent, DateTimeOffset expiresAt = default)
    {
        try
        {
            await events.AppendAsync(newEvent, CancellationToken.None);
        }
        catch (EventLogUnavailableException)
            when (expiresAt > time.GetUtcNow() && _deferredEvents.Count < MaxDeferredEvents)
        {
            _deferredEvents.Enqueue((newEvent, expiresAt));
        }
        catch (EventLogUnavailableException e)
        {
            LogEventDropped(newEvent.Type, e.Message);
        }
    }

    /// <summary>Stores, in order, the events that were deferred while the event log was unavailable.</summary>
    private async Task FlushDeferredEventsAsync()
    {
        while (_deferredEvents.TryPeek(out var next))
        {
            try
            {
                await events.AppendAsync(next.Event, CancellationToken.None);
            }
            catch (EventLogUnavailableException e)
            {
                if (next.Until > time.GetUtcNow())
                {
                    return;
                }

                LogEventDropped(next.Event.Type, e.Message);
            }

            _deferredEvents.TryDequeue(out _);
        }
    }

    /// <summary>
    /// Records a live MQTT message from Frigate. If MQTT was inactive, triggers a poll for missed detections.
    /// </summary>
    private void MarkMqttActive()
    {
        Interlocked.Exchange(ref _lastMessageAt, time.GetTimestamp());
        if (_isMqttActive)
        {
            return;
        }

        _isMqttActive = true;
        Interlocked.Increment(ref _gapCount);
        UpdateStatus(status => status with { IsMqttActive = true, BrokerError = null });
    }

    private void MarkMqttInactive(string reason)
    {
        _isMqttActive = false;
        UpdateStatus(status => status with { IsMqttActive = false, BrokerError = reason });
    }

    private void UpdateStatus(Func<CameraSystemStatus, CameraSystemStatus> change)
    {
        CameraSystemStatus before;
        do
        {
            before = _status;
        } while (Interlocked.CompareExchange(ref _status, change(before), before) != before);
    }

    [LoggerMessage(Level = LogLevel.Error, Message = "Camera monitoring failed and will restart: {Reason}")]
    private partial void LogFailed(Exception failure, string reason);

    [LoggerMessage(Level = LogLevel.Debug, Message = "Could not read camera detections: {Reason}")]
    private partial void LogReadFailed(string reason);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Could not store the {Type} event, so no notification is sent: {Reason}"
    )]
    private partial void LogEventDropped(string type, string reason);
}
