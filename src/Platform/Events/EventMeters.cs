using System.Diagnostics.Metrics;

namespace Jarvis.Platform.Events;

/// <summary>Metrics of the event log, for Prometheus and OpenTelemetry.</summary>
public sealed class EventMeters
{
    private readonly Meter _meter;
    private readonly Histogram<double> _appends;

    public EventMeters(IMeterFactory meters)
    {
        _meter = meters.Create("Jarvis.Events");
        _appends = _meter.CreateHistogram<double>(
            "jarvis.events.append_time",
            "s",
            "Time to commit a batch of events."
        );
    }

    internal void Observe(EventLog log)
    {
        _meter.CreateObservableGauge(
            "jarvis.events.queued",
            () => log.Health.Queued,
            "{event}",
            "Events waiting to be stored."
        );
        _meter.CreateObservableCounter(
            "jarvis.events.lost",
            () => log.Health.Lost,
            "{event}",
            "Events that were not stored."
        );
        _meter.CreateObservableCounter(
            "jarvis.events.stored",
            () => log.Health.LastId,
            "{event}",
            "The ID of the newest event."
        );
    }

    internal void RecordAppend(TimeSpan duration) => _appends.Record(duration.TotalSeconds);
}
