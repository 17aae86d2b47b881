using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Notifications;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;

namespace Jarvis.Maintenance.Watchers;

/// <summary>Sends "Jarvis is down", updates its cause, and resolves it.</summary>
internal sealed partial class OutageReporter(
    Pairing pairing,
    WatchStateStore states,
    WatcherMessenger messenger,
    LiveClusters clusters,
    TimeProvider time,
    ILogger<OutageReporter> log
)
{
    private const string Title = "Jarvis is down";

    private string? _queuedCause;

    /// <summary>Explains a missing answer with what the watcher sees of the cluster.</summary>
    /// <param name="symptom">How the check-in failed.</param>
    public string Diagnose(string symptom)
    {
        var state = states.Current;
        if (
            state.Location is { } location
            && clusters.Find(location.Cluster) is { } host
            && FindCause(host.Current, location) is { } cause
        )
        {
            return cause;
        }

        if (state.Absence is { } absence)
        {
            return $"it has not returned since the planned {absence.Reason}";
        }

        var isCutOff =
            clusters.All.Count > 0 && clusters.All.All(c => c.Current.View.Header.UnreachableSince is not null);
        return isCutOff ? $"{symptom}, and the watcher reaches no node either" : symptom;
    }

    public async Task ReportAsync(string cause, CancellationToken cancellationToken)
    {
        var state = states.Current;
        var outage = state.Outage
            ?? new($"outage {Guid.NewGuid():N}", state.LastHealthyAt ?? time.GetUtcNow(), state.Instance);
        states.Current = state with { Outage = outage };
        states.SaveChanges();
        if (cause == _queuedCause)
        {
            return;
        }

        var text =
            $"Address: {pairing.Address.GetLeftPart(UriPartial.Authority)}\n"
            + "Until Jarvis is back, the watcher sends the alerts. It runs no fixes.";
        await messenger.SendAsync(CreateNotification(outage, $"{Title}: {cause}", text), cancellationToken);
        _queuedCause = cause;
        LogDown(cause);
    }

    public async Task ResolveAsync(Outage outage, CancellationToken cancellationToken)
    {
        // The watcher itself was cut off, and a late message would report an outage that never happened.
        var keptRunning = outage.Instance == states.Current.Instance;
        if (keptRunning && !await messenger.WasSentAsync(outage.Thread, cancellationToken))
        {
            await messenger.DiscardAsync(outage.Thread, cancellationToken);
        }
        else
        {
            var text =
                $"Jarvis is back after {Durations.FormatShort(time.GetUtcNow() - outage.Since)}, and sends the alerts again."
                + (keptRunning ? " It was not restarted." : "");
            await messenger.SendAsync(
                CreateNotification(outage, Title, text) with
                {
                    IsResolved = true,
                },
                cancellationToken
            );
        }

        _queuedCause = null;
        states.Current = states.Current with { Outage = null };
        states.SaveChanges();
        LogBack();
    }

    /// <summary>Returns null if the machine of the main instance is up, or if the cluster's state is not current.</summary>
    internal static string? FindCause(ClusterSnapshot snapshot, MainLocation location)
    {
        if (snapshot.View.Header.UnreachableSince is not null)
        {
            return null;
        }

        var guest = location.Guest is { } vmid ? snapshot.Guest(vmid) : null;
        if ((guest?.Node ?? location.Node) is { } node && snapshot.Node(node)?.Status is NodeStatus.Offline)
        {
            return $"its node {node} is offline";
        }

        return guest?.Status switch
        {
            GuestStatus.Stopped => $"its guest {guest.DisplayName} is stopped",
            GuestStatus.Paused => $"its guest {guest.DisplayName} is paused",
            _ => null,
        };
    }

    private Notification CreateNotification(Outage outage, string title, string text) =>
        new()
        {
            Thread = outage.Thread,
            // As a part, a new cause replaces the message on a phone without a sound.
            Part = outage.Thread,
            Kind = NotificationKind.Problem,
            Severity = Severity.Critical,
            Title = title,
            Text = text,
            Path = DashboardLinks.Overview,
            At = time.GetUtcNow(),
        };

    [LoggerMessage(Level = LogLevel.Warning, Message = "Jarvis is down: {Cause}; the watcher sends the alerts")]
    private partial void LogDown(string cause);

    [LoggerMessage(Level = LogLevel.Information, Message = "Jarvis is back; the watcher is silent again")]
    private partial void LogBack();
}
