using Jarvis.Integrations.Clusters;

namespace Jarvis.Monitoring.Problems;

/// <summary>
/// The facts as one run of one check sees them. Data that could not be read is returned as empty and marks the run as
/// incomplete, which discards its result. A check therefore needs no code for missing data.
/// </summary>
internal sealed class AuditContext(AuditFacts facts, string node = "")
{
    public AuditFacts Facts => facts;

    /// <summary>The node that is checked, or the node of the guest that is checked.</summary>
    public string Node => node;

    public bool IsIncomplete { get; private set; }

    public static string Describe(GuestView guest) => guest.DisplayName;

    public ApiValue Read(AuditSource source, string name = "") => Read(source.GetKey(node, name));

    public IReadOnlyList<ApiValue> List(AuditSource source) => Read(source).Items;

    public ApiValue ReadFromNode(AuditSource source, NodeView other) => Read(source.GetKey(other.Name));

    public AuditedGuest ReadSettings(GuestView guest) => new(guest, Read(AuditFacts.GetTarget(guest)));

    /// <summary>Returns a storage's configuration, which is empty if the storage does not exist.</summary>
    public ApiValue FindStorage(string name) =>
        List(AuditSource.Storages).FirstOrDefault(storage => storage["storage"].Text == name);

    public void MarkIncomplete() => IsIncomplete = true;

    private ApiValue Read(string key)
    {
        IsIncomplete |= !facts.Responses.TryGetValue(key, out var value);
        return value;
    }
}
