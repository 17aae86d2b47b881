using System.Text.Json;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Events;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Operations.Guests;

/// <summary>A copy that a run has requested, and its edits.</summary>
internal sealed record PendingCopy(string Cluster, string Node, ApiGuestType Type, int Vmid, CopyEdits Edits);

/// <summary>
/// Separates a copy from its original. The event log records the work that is left, so that
/// <see cref="InterruptedCopyFinisher"/> can do it if the run ends before its task.
/// </summary>
internal sealed class CopySeparator(NewGuestFinisher finisher, EventLog events)
{
    private const string RequestedEvent = "copy.requested";
    private const string SeparatedEvent = "copy.separated";

    /// <summary>Call it before the request that creates the copy.</summary>
    public Task BeginAsync(NewGuest guest, CopyEdits edits, ToolRun run)
    {
        var summary = $"Creating {guest.DisplayName} as a copy of another guest.";
        return RecordAsync(RequestedEvent, ToPending(guest, edits), run.AuditId, summary);
    }

    /// <summary>Applies the edits, and then starts the guest if that is requested.</summary>
    /// <returns>How to connect the guest, or null if nothing was disconnected.</returns>
    /// <exception cref="TaskFailedException">A step failed, and the guest was not started.</exception>
    public async Task<string?> FinishAsync(
        NewGuest guest,
        CopyEdits edits,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        foreach (var request in GuestCopies.ListRequests(edits))
        {
            await finisher.FinishAsync(guest with { GetSettings = request, Start = false }, run, cancellationToken);
        }

        await CloseAsync(ToPending(guest, edits), run.AuditId);
        await finisher.FinishAsync(guest, run, cancellationToken);
        return GuestCopies.DescribeNextStep(edits);
    }

    /// <summary>Returns the copy that a run has requested and not separated, or null.</summary>
    /// <exception cref="EventLogUnavailableException">The event log cannot be read.</exception>
    public async Task<PendingCopy?> FindPendingAsync(string runId, CancellationToken cancellationToken)
    {
        var query = new EventQuery { Correlation = runId, Type = RequestedEvent };
        var requested = await events.ReadAsync(query, cancellationToken);
        if (requested.Items.Count == 0)
        {
            return null;
        }

        var separated = await events.ReadAsync(query with { Type = SeparatedEvent }, cancellationToken);
        return separated.Items.Count == 0 ? requested.Items[0].Event.Data?.Deserialize<PendingCopy>() : null;
    }

    public Task CloseAsync(PendingCopy copy, string runId) =>
        RecordAsync(SeparatedEvent, copy, runId, $"Separated the copy {copy.Vmid} from its original.");

    private static PendingCopy ToPending(NewGuest guest, CopyEdits edits) =>
        new(guest.Cluster.Key, guest.Node, guest.Type, guest.Vmid, edits);

    private async Task RecordAsync(string type, PendingCopy copy, string runId, string summary)
    {
        if (GuestCopies.ListRequests(copy.Edits).Count == 0)
        {
            return;
        }

        var record = new NewEvent
        {
            Type = type,
            Severity = Severity.Info,
            Source = Source.System,
            Summary = summary,
            Cluster = copy.Cluster,
            Node = copy.Node,
            Target = ResourceRef.Guest(copy.Vmid),
            Data = type is RequestedEvent ? JsonSerializer.SerializeToElement(copy) : null,
            Correlation = runId,
        };
        try
        {
            await events.AppendAsync(record, CancellationToken.None);
        }
        catch (EventLogUnavailableException)
        {
            // The log reports its own failure, which must not prevent the restore of a guest.
        }
    }
}
