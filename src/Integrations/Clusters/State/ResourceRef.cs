using System.Globalization;

namespace Jarvis.Integrations.Clusters;

internal enum ResourceKind
{
    /// <summary>Not a part of a cluster, such as a camera or a backup server.</summary>
    Other,
    Cluster,
    Node,
    Guest,
    Storage,

    /// <summary><c>task/UPID</c>, which only events have as their target.</summary>
    Task,
}

/// <summary>
/// Identifies a node, a guest, a storage or the cluster itself. It is stored and sent as text: <c>node/NAME</c>,
/// <c>guest/VMID</c>, <c>storage/ID</c> or <c>cluster</c>.
/// </summary>
internal readonly record struct ResourceRef
{
    private const string ClusterText = "cluster";

    private readonly string? _text;

    private ResourceRef(string? text) => _text = text;

    public static ResourceRef Cluster => new(ClusterText);

    public ResourceKind Kind =>
        _text switch
        {
            null => ResourceKind.Other,
            ClusterText => ResourceKind.Cluster,
            _ when _text.StartsWith("guest/", StringComparison.Ordinal) => ResourceKind.Guest,
            _ when _text.StartsWith("node/", StringComparison.Ordinal) => ResourceKind.Node,
            _ when _text.StartsWith("storage/", StringComparison.Ordinal) => ResourceKind.Storage,
            _ when _text.StartsWith("task/", StringComparison.Ordinal) => ResourceKind.Task,
            _ => ResourceKind.Other,
        };

    /// <summary>The part after the type: a node's name, a VMID or a storage's ID. Null for the cluster.</summary>
    public string? Id => ToString().Split('/', 2) is [_, var id] ? id : null;

    /// <summary>Null unless this is a guest with a valid VMID.</summary>
    public int? Vmid =>
        Kind is ResourceKind.Guest && int.TryParse(Id, NumberStyles.None, CultureInfo.InvariantCulture, out var vmid)
            ? vmid
            : null;

    public string? NodeName => Kind is ResourceKind.Node ? Id : null;

    /// <summary>The <see cref="StorageView.Id"/>, or null.</summary>
    public string? StorageId => Kind is ResourceKind.Storage ? Id : null;

    /// <summary>A storage's name, and its node unless it is shared. Null for other types.</summary>
    public (string? Node, string Name)? StorageParts =>
        StorageId?.Split('/') switch
        {
            [var name] => (null, name),
            [var node, var name] => (node, name),
            _ => null,
        };

    public static implicit operator string(ResourceRef resource) => resource.ToString();

    public static ResourceRef Guest(int vmid) => new(string.Create(CultureInfo.InvariantCulture, $"guest/{vmid}"));

    public static ResourceRef Node(string name) => new($"node/{name}");

    public static ResourceRef Storage(string id) => new($"storage/{id}");

    /// <summary>Never fails: any other text is <see cref="ResourceKind.Other"/>.</summary>
    public static ResourceRef Parse(string? text) => new(text);

    /// <summary>The name of a guest in every text for users: "immich (111)".</summary>
    public static string FormatGuest(string? name, int vmid) =>
        FormatGuest(name, vmid.ToString(CultureInfo.InvariantCulture));

    /// <summary>The same for the safety gate's targets, whose IDs are text.</summary>
    public static string FormatGuest(string? name, string vmid) => $"{name} ({vmid})";

    /// <summary>For example "immich (111)" or "node pve1". A guest that is not in the snapshot has only its VMID.</summary>
    public string Describe(ClusterSnapshot? snapshot = null) =>
        Vmid is { } vmid && snapshot?.Guest(vmid) is { } guest
            ? guest.DisplayName
            : string.Join(' ', ToString().Split('/', 2));

    /// <summary>Like <see cref="Describe"/>, for the start of a sentence. A guest's name keeps its case.</summary>
    public string DescribeCapitalized(ClusterSnapshot? snapshot = null)
    {
        if (Vmid is { } vmid && snapshot?.Guest(vmid) is { } guest)
        {
            return guest.DisplayName;
        }

        return Describe() is [var first, .. var rest] ? char.ToUpperInvariant(first) + rest : "";
    }

    public override string ToString() => _text ?? "";
}
