using System.Collections.Concurrent;
using System.Data.Common;
using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Notifications;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;

namespace Jarvis.Maintenance.Power;

/// <summary>
/// Logs the story of an outage. The UPS's own alert opens it; this class adds the message before the shutdown and the
/// summary.
/// </summary>
internal sealed class PowerReporter(
    EventLog events,
    NotificationEventConsumer consumer,
    NotificationOutbox outbox,
    TimeProvider time
)
{
    public const string SummaryEvent = "power.summary";
    private const int MaxSummaryLength = 1400;
    private const int MaxDeliveries = 50;

    /// <summary>A slow channel must not use up the battery.</summary>
    private static readonly TimeSpan DeliveryTimeout = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan DeliveryPollInterval = TimeSpan.FromMilliseconds(250);

    /// <summary>The last failure of each cluster's power plan, which retries by itself.</summary>
    private readonly ConcurrentDictionary<string, (Guid Sequence, string Message)> _lastFailures = new(
        StringComparer.Ordinal
    );

    /// <summary>Sends the message before the shutdown, once per sequence, and waits briefly for its delivery.</summary>
    public async Task AnnounceAsync(PowerSession session, string? reason, CancellationToken cancellationToken)
    {
        var sequence = session.Sequence;
        if (sequence.IsAnnounced)
        {
            return;
        }

        await session.RequireMayContinueAsync(cancellationToken);
        await session.SaveAsync(s => s with { IsAnnounced = true });
        var own = sequence.Nodes.FirstOrDefault(node => node.RunsJarvis);
        var cause = sequence.IsAutomatic ? $", because {reason ?? "the power is out"}" : $" for {sequence.RequestedBy}";
        var outlook = (own, sequence.IsAutomatic) switch
        {
            (null, true) => "Jarvis will start it again when the power is back.",
            (null, false) => "To start it again, open the Power page.",
            (_, true) => $"Jarvis goes down with {own.Name}, and continues when that node has booted.",
            _ => $"Jarvis goes down with {own.Name}. After you have powered it on, open the Power page.",
        };
        var severity = sequence switch
        {
            { IsAutomatic: true } => Severity.Critical,
            { Node: not null } when own is null => Severity.Info,
            _ => Severity.Warning,
        };
        try
        {
            var message = CreateMessage(
                "power.shutting-down",
                severity,
                sequence.Cluster,
                $"Shutting down {sequence.GetSubject(session.Cluster)}{cause}.",
                outlook
            );
            await WaitForDeliveryAsync(await events.AppendAsync(message, cancellationToken), cancellationToken);
        }
        catch (Exception e) when (e is EventLogUnavailableException or DbException)
        {
            // The shutdown matters more than its message.
        }
    }

    public static string Summarize(LiveCluster cluster, PowerSequence sequence, DateTimeOffset now)
    {
        var duration = Durations.FormatShort(now - (sequence.OutageStartedAt ?? sequence.StartedAt));
        var origin = sequence.IsAutomatic ? "the power failed" : "the shutdown began";
        if (sequence.StartProblems.Count > 0)
        {
            return $"Not everything in {sequence.GetSubject(cluster)} is back, {duration} after {origin}.";
        }

        var guests = Plural.Format(sequence.Guests.Count(guest => guest.WasRunning), "guest");
        return sequence.IsEarlyStop
            ? $"Restarted {guests} of {cluster.Entry.Name}, {duration} after {origin}. The cluster stayed on."
            : $"{sequence.GetSubject(cluster)} is running again with {guests}, {duration} after {origin}.";
    }

    public void PublishSummary(PowerSequence sequence)
    {
        var severity = sequence.StartProblems.Count == 0 ? Severity.Info : Severity.Warning;
        var problems = string.Join(' ', sequence.StartProblems.Concat(sequence.ShutdownProblems));
        events.TryPost(CreateMessage(SummaryEvent, severity, sequence.Cluster, sequence.Message ?? "", problems));
    }

    public void PublishFailure(PowerSequence sequence, string title, string cause, bool isRetried)
    {
        var failure = (sequence.Id, $"{title} {cause}");
        if (isRetried && _lastFailures.GetValueOrDefault(sequence.Cluster) == failure)
        {
            return;
        }

        _lastFailures[sequence.Cluster] = failure;
        var severity = isRetried ? Severity.Critical : Severity.Warning;
        var text = string.Join(' ', sequence.StartProblems.Prepend(cause));
        events.TryPost(CreateMessage("power.failed", severity, sequence.Cluster, title, text));
    }

    public void PublishRefusal(string cluster, string title, string refusal) =>
        events.TryPost(CreateMessage("power.refused", Severity.Critical, cluster, title, refusal));

    public void PublishWouldStop(string cluster, IReadOnlyList<string> guests) =>
        events.TryPost(
            CreateEvent(
                "power.would-stop",
                Severity.Info,
                cluster,
                $"The power plan would shut down {NameList.Format(guests, 10)} now, but only reports."
            )
        );

    public void PublishWouldShutDown(LiveCluster cluster, string reason) =>
        events.TryPost(
            CreateMessage(
                "power.would-shut-down",
                Severity.Critical,
                cluster.Key,
                $"The power plan would shut down {cluster.Entry.Name} now, because {reason}.",
                "It only reports, so nothing is shut down. "
                    + "Arm it on the Power page, or shut down the cluster yourself."
            )
        );

    /// <summary>Closes an outage in which the plan only reported. Any other ends with the summary of its start.</summary>
    public void PublishOutageEnd(LiveCluster cluster, PowerOutage outage, DateTimeOffset endedAt)
    {
        if (outage.IsShutdownReported)
        {
            // NUT can order a shutdown although mains power never fails.
            var title =
                endedAt > outage.StartedAt
                    ? $"The power is back after {Durations.FormatShort(endedAt - outage.StartedAt)}."
                    : "NUT's order to shut down has ended.";
            var text = $"The power plan would start {cluster.Entry.Name} again once the battery has recovered.";
            events.TryPost(CreateMessage(SummaryEvent, Severity.Info, cluster.Key, title, text));
        }
    }

    public void PublishChange(string cluster, string? user, string summary) =>
        events.TryPost(
            CreateEvent("power.changed", Severity.Info, cluster, summary) with
            {
                Source = Source.User,
                Actor = user,
            }
        );

    /// <summary>Creates an event that <see cref="PowerNotifier"/> sends with this title and text.</summary>
    private static NewEvent CreateMessage(string type, Severity severity, string cluster, string title, string text) =>
        CreateEvent(type, severity, cluster, $"{title} {text}".TrimEnd()) with
        {
            Data = new PowerEventData(title, ShortText.Truncate(text, MaxSummaryLength)).ToData(),
        };

    private static NewEvent CreateEvent(string type, Severity severity, string cluster, string summary) =>
        new()
        {
            Type = type,
            Severity = severity,
            Source = Source.System,
            Summary = ShortText.Truncate(summary, MaxSummaryLength),
            Cluster = cluster,
        };

    private async Task WaitForDeliveryAsync(long eventId, CancellationToken cancellationToken)
    {
        var deadline = time.GetUtcNow() + DeliveryTimeout;
        while (time.GetUtcNow() < deadline)
        {
            if (consumer.LastProcessedId >= eventId)
            {
                var deliveries = await outbox.ListAsync(
                    null,
                    MaxDeliveries,
                    PowerNotifier.GetThread(eventId),
                    cancellationToken
                );
                if (!deliveries.Any(delivery => delivery.State is DeliveryState.Sending || delivery.DueAt < deadline))
                {
                    return;
                }
            }

            await Task.Delay(DeliveryPollInterval, time, cancellationToken);
        }
    }
}
