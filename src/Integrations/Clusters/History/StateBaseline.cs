using System.Text.Json;
using System.Text.Json.Serialization;

namespace Jarvis.Integrations.Clusters;

/// <summary>
/// A cluster's state as stored in its first event and in hourly snapshots. Later events describe the changes. Guests
/// are grouped by node and status, with keys such as <c>pve1 running</c>.
/// </summary>
public sealed record StateBaseline(
    bool? Quorate,
    IReadOnlyDictionary<string, string> Nodes,
    IReadOnlyDictionary<string, IReadOnlyList<int>> Guests,
    IReadOnlyDictionary<string, string> Storages
)
{
    /// <summary>The guests' names by VMID. Only snapshots have them, because the size of an event is limited.</summary>
    public IReadOnlyDictionary<int, string>? GuestNames { get; init; }

    internal static JsonElement Serialize(ClusterView view, bool withNames = false) =>
        JsonSerializer.SerializeToElement(
            new StateBaseline(
                view.Header.Quorate,
                view.Nodes.ToDictionary(n => n.Name, n => FormatStatus(n.Status, n.Missing)),
                view.Guests.GroupBy(g => $"{g.Node} {FormatStatus(g)}")
                    .ToDictionary(g => g.Key, g => (IReadOnlyList<int>)[.. g.Select(x => x.Vmid)]),
                view.Storages.ToDictionary(s => s.Id, s => FormatStatus(s.Status, s.Missing))
            )
            {
                GuestNames = withNames ? view.Guests.ToDictionary(g => g.Vmid, g => g.Name) : null,
            },
            StateJson.Default.StateBaseline
        );

    /// <summary>Returns null if the event has no state, or if the state was truncated.</summary>
    public static StateBaseline? Read(JsonElement? data) =>
        data is { ValueKind: JsonValueKind.Object } json && json.TryGetProperty("guests", out _)
            ? json.Deserialize(StateJson.Default.StateBaseline)
            : null;

    /// <summary>A guest that is off logs no event when its node stops or resumes reporting, so it is stored as off.</summary>
    internal static string FormatStatus(GuestView guest) =>
        FormatStatus(guest.WasLastSeenOff() ? guest.LastKnownStatus ?? guest.Status : guest.Status, guest.Missing);

    internal static string FormatStatus<T>(T status, bool missing)
        where T : struct, Enum => missing ? "missing" : status.ToString().ToLowerInvariant();
}

/// <summary>
/// The new state of a node, guest or storage, as stored in its event. The status <c>gone</c> means that it was deleted.
/// </summary>
public sealed record StateChangeData(string Status, string? Node = null, string? Name = null)
{
    /// <summary>When an offline node or an unreachable cluster last responded, which is earlier than the event.</summary>
    public DateTimeOffset? DownSince { get; init; }

    /// <summary>When an online node booted.</summary>
    public DateTimeOffset? StartedAt { get; init; }

    internal JsonElement ToData() => JsonSerializer.SerializeToElement(this, StateJson.Default.StateChangeData);

    public static StateChangeData? Read(JsonElement? data) =>
        data is { ValueKind: JsonValueKind.Object } json
        && json.TryGetProperty("status", out var status)
        && status.ValueKind == JsonValueKind.String
            ? json.Deserialize(StateJson.Default.StateChangeData)
            : null;
}

[JsonSourceGenerationOptions(JsonSerializerDefaults.Web, DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull)]
[JsonSerializable(typeof(StateBaseline))]
[JsonSerializable(typeof(StateChangeData))]
[JsonSerializable(typeof(JsonElement))]
internal sealed partial class StateJson : JsonSerializerContext;
