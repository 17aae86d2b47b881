using System.Diagnostics.Metrics;

namespace Jarvis.Platform.Core;

/// <summary>Metrics of the live connections, for Prometheus and OpenTelemetry.</summary>
internal sealed class HubMetrics
{
    private long _clusterConnections;
    private long _eventConnections;
    private long _lagResyncs;
    private long _requestedResyncs;
    private long _droppedChanges;
    private long _droppedEvents;

    // Observable instruments, because a plain counter would lose everything before the first scrape.
    public HubMetrics(IMeterFactory meters)
    {
        var meter = meters.Create("Jarvis.Hubs");
        meter.CreateObservableGauge(
            "jarvis.hub.connections",
            () =>
                CreateMeasurements(
                    "hub",
                    ("cluster", ClusterConnections),
                    ("events", Interlocked.Read(ref _eventConnections))
                ),
            "{connection}",
            "Live connections."
        );
        meter.CreateObservableCounter(
            "jarvis.hub.resyncs",
            () =>
                CreateMeasurements(
                    "reason",
                    ("behind", LagResyncs),
                    ("asked", Interlocked.Read(ref _requestedResyncs))
                ),
            "{resync}",
            "Full snapshots sent instead of deltas, because a client fell behind or requested one."
        );
        meter.CreateObservableCounter(
            "jarvis.hub.dropped",
            () =>
                CreateMeasurements(
                    "hub",
                    ("cluster", DroppedChanges),
                    ("events", Interlocked.Read(ref _droppedEvents))
                ),
            "{message}",
            "Messages dropped because a connection was too slow."
        );
    }

    public long ClusterConnections => Interlocked.Read(ref _clusterConnections);

    public long LagResyncs => Interlocked.Read(ref _lagResyncs);

    public long DroppedChanges => Interlocked.Read(ref _droppedChanges);

    public void ClusterClientConnected() => Interlocked.Increment(ref _clusterConnections);

    public void ClusterClientDisconnected() => Interlocked.Decrement(ref _clusterConnections);

    public void EventClientConnected() => Interlocked.Increment(ref _eventConnections);

    public void EventClientDisconnected() => Interlocked.Decrement(ref _eventConnections);

    public void RecordLagResync() => Interlocked.Increment(ref _lagResyncs);

    public void RecordRequestedResync() => Interlocked.Increment(ref _requestedResyncs);

    public void RecordDroppedChange() => Interlocked.Increment(ref _droppedChanges);

    public void RecordDroppedEvent() => Interlocked.Increment(ref _droppedEvents);

    private static Measurement<long>[] CreateMeasurements(
        string tag,
        (string Label, long Value) first,
        (string Label, long Value) second
    ) =>
        [
            new(first.Value, new KeyValuePair<string, object?>(tag, first.Label)),
            new(second.Value, new KeyValuePair<string, object?>(tag, second.Label)),
        ];
}
