using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using Jarvis.Safety;

namespace Jarvis.Integrations.Clusters;

/// <summary>Selects guests. A guest must match every filter that is set.</summary>
public sealed record GuestSelector(
    NodeName? Node = null,
    [property: MaxLength(100)] string? Tag = null,
    [property: MaxLength(100)] string? Pool = null,
    [Description("VMIDs or exact names")] IReadOnlyList<GuestRef>? Names = null
)
{
    internal bool Matches(GuestView guest) =>
        (Node is null || guest.Node == Node.Value.Value)
        && (Tag is null || guest.Tags.Contains(Tag, StringComparer.OrdinalIgnoreCase))
        && (Pool is null || guest.Pool == Pool)
        && (Names is null || Names.Any(name => name.Resolved ? name.Id.Value == guest.Vmid : name.Name == guest.Name));
}
