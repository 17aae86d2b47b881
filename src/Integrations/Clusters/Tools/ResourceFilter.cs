namespace Jarvis.Integrations.Clusters;

/// <summary>Selects the guests and nodes of a resource list. <c>Exclude</c> is a node, tag or pool.</summary>
internal sealed record ResourceFilter(
    GuestType? Type,
    string? Node,
    GuestStatus? Status,
    string? Tag,
    string? Pool,
    string? Exclude
)
{
    public bool IsEmpty => Type is null && Status is null && (Node ?? Tag ?? Pool ?? Exclude) is null;

    public bool Includes(GuestView guest) =>
        !guest.Missing
        && IncludesNode(guest.Node)
        && (Type is null || guest.Type == Type)
        && (Status is null || (guest.Status == Status && !guest.Template))
        && (Tag is null || HasTag(guest, Tag))
        && (Pool is null || guest.Pool == Pool)
        && (Exclude is null || (guest.Pool != Exclude && !HasTag(guest, Exclude)));

    public bool Includes(NodeView node) =>
        IncludesNode(node.Name)
        && (Status is null || (node.Status is NodeStatus.Online) == (Status is GuestStatus.Running));

    public bool IncludesNode(string name) => (Node is null || name == Node) && name != Exclude;

    private static bool HasTag(GuestView guest, string tag) =>
        guest.Tags.Contains(tag, StringComparer.OrdinalIgnoreCase);
}
