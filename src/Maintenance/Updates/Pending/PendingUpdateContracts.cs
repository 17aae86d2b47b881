using System.Text.Json.Serialization;
using Jarvis.Maintenance.Apps;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Updates;

public enum PendingUpdateKind
{
    Node,
    Vm,
    Container,

    /// <summary>The image of a Docker or Podman container inside a guest.</summary>
    App,
}

/// <summary>The result of the last check of a node, a guest or an app.</summary>
/// <param name="Name">The name of the node, guest or app.</param>
/// <param name="Kind">What has the updates.</param>
/// <param name="Total">The number of packages, or 1 for an app with a newer image.</param>
/// <param name="Security">The number of security updates, which is an estimate for a node. Null if it is unknown.</param>
/// <param name="CheckedAt">The time of the check. Null if it is unknown.</param>
/// <param name="Vmid">The guest, or the app's guest. Null for a node.</param>
/// <param name="Cluster">The cluster's key.</param>
public sealed record PendingUpdateRow(
    string Name,
    PendingUpdateKind Kind,
    [Unit(UnitKind.Count)] int Total,
    [Unit(UnitKind.Count)] int? Security,
    DateTimeOffset? CheckedAt,
    [Unit(UnitKind.GuestId)] int? Vmid,
    string Cluster
)
{
    /// <inheritdoc cref="AppItem.NewerVersion"/>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? NewerVersion { get; init; }
}

/// <summary>The pending updates, security updates first. <c>Unread</c> names the running systems whose updates are unknown.</summary>
public sealed record PendingUpdateReport(
    IReadOnlyList<PendingUpdateRow> Items,
    [Unit(UnitKind.Count)] int NotShown,
    IReadOnlyList<UnreadSource> Unread
) : IQuotingResult
{
    /// <summary>The guests whose updates are unknown, because only a running guest can be checked.</summary>
    public IReadOnlyList<UncheckedGuest> NotRunning { get; init; } = [];

    [Unit(UnitKind.Count)]
    public int NotRunningNotShown { get; init; }

    /// <summary>The number of apps whose image is current. They have no row.</summary>
    [Unit(UnitKind.Count)]
    public int AppsUpToDate { get; init; }

    /// <summary>Whether no entry of <see cref="Unread"/> quotes an error.</summary>
    internal bool AreReasonsTrusted { get; init; }

    /// <summary>A guest chooses the names of its apps.</summary>
    public bool QuotesUntrustedText() => !AreReasonsTrusted || Items.Any(row => row.Kind is PendingUpdateKind.App);
}

public sealed record UncheckedGuest(string Cluster, [Unit(UnitKind.GuestId)] int Vmid, string Name);

/// <summary>The available package updates of one guest, security updates first.</summary>
/// <param name="Cluster">The cluster's key.</param>
/// <param name="Vmid">The guest's ID.</param>
/// <param name="Name">The guest's name.</param>
/// <param name="Total">The number of packages.</param>
/// <param name="Security">The number of security updates.</param>
/// <param name="Packages">The names of the first packages.</param>
/// <param name="Note">How current the list is.</param>
public sealed record GuestPackageUpdates(
    string Cluster,
    [Unit(UnitKind.GuestId)] int Vmid,
    string Name,
    [Unit(UnitKind.Count)] int Total,
    [Unit(UnitKind.Count)] int Security,
    IReadOnlyList<string> Packages,
    string Note
);
