using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;

namespace Jarvis.Monitoring.Problems;

/// <summary>Data that the health check could not read, so the checks that need it did not run.</summary>
/// <param name="Source">The data, such as <c>package repositories</c>.</param>
/// <param name="Count">The number of failed reads.</param>
/// <param name="Reason">Why the first of them failed.</param>
public sealed record UnreadAuditData(string Source, [Unit(UnitKind.Count)] int Count, string Reason);

/// <summary>The configuration of a cluster as Proxmox returned it. Stays in memory, because it can contain secrets.</summary>
/// <param name="View">The cluster's state at the start of the audit.</param>
/// <param name="Now">The start of the audit.</param>
/// <param name="Responses">By API path, and by target for a guest's configuration. A failed read has no entry.</param>
internal sealed record AuditFacts(ClusterView View, DateTimeOffset Now, IReadOnlyDictionary<string, ApiValue> Responses)
{
    /// <summary>The key in a VM's configuration that lists the settings with pending changes.</summary>
    public const string PendingKeys = "pending";

    /// <summary>Whether the token sees every guest. Otherwise an unknown VMID may belong to a hidden guest.</summary>
    public bool SeesAllGuests { get; init; }

    /// <summary>The storages whose server a user has marked as sometimes powered off.</summary>
    public IReadOnlyList<string> SometimesOffStorages { get; init; } = [];

    public IReadOnlyList<UnreadAuditData> Unread { get; init; } = [];

    public IEnumerable<NodeView> Nodes => View.Nodes.Where(node => !node.Missing);

    public IEnumerable<GuestView> Guests => View.Guests.Where(guest => !guest.Template && !guest.Missing);

    public static string GetTarget(GuestView guest) => guest.Ref;
}
