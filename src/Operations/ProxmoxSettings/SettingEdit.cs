using System.Text.Json;
using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Planning;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;
using Jarvis.Proxmox.Wire;
using Jarvis.Safety;

namespace Jarvis.Operations.ProxmoxSettings;

/// <summary>What Proxmox has stored for a call.</summary>
/// <param name="Rows">The list that the object belongs to.</param>
/// <param name="Item">The object, or null if it does not exist.</param>
/// <param name="Digest">Lets Proxmox refuse a write after another one. Null if it has none.</param>
internal sealed record SettingState(IReadOnlyList<RequestParameters> Rows, RequestParameters? Item, string? Digest);

/// <summary>One call in its cluster: the object before and after it, and what the checks add to its plan.</summary>
internal sealed class SettingEdit(SettingCall call, LiveCluster cluster, ProxmoxClient client, GuestHandle? guest)
{
    public SettingCall Call => call;

    public LiveCluster Cluster => cluster;

    public ProxmoxClient Client => client;

    /// <summary>The guest that has the object, or null.</summary>
    public GuestHandle? Guest => guest;

    public bool IsUndo { get; set; }

    public SettingState State { get; set; } = new([], null, null);

    /// <summary>Null for a new object.</summary>
    public RequestParameters? Before => call.Method is SettingObject.Post ? null : State.Item;

    /// <summary>Null for a removed object.</summary>
    public RequestParameters? After { get; set; }

    public List<PlanWarning> Warnings { get; } = [];

    /// <summary>Rows for what follows from the change, in addition to those of its settings.</summary>
    public List<Change> Changes { get; } = [];

    /// <summary>The backups that are protected before the request, because the change would let pruning delete them.</summary>
    public List<StorageVolume> BackupsToProtect { get; } = [];

    public List<PlannedTarget> Touches { get; } = [];

    public string Name => SettingTitle.Name(call, NameGuest);

    public string Phrase => SettingTitle.Describe(call, NameGuest);

    /// <summary>The settings that differ between <see cref="Before"/> and <see cref="After"/>.</summary>
    public IEnumerable<string> ChangedKeys =>
        (After?.Keys.AsEnumerable() ?? [])
            .Union(Before?.Keys.AsEnumerable() ?? [])
            .Where(key => GetEffective(Before, key) != GetEffective(After, key) || key == SecretKey);

    /// <summary>The parameter whose value the user types, or null.</summary>
    public string? SecretKey =>
        call
            .Values.FirstOrDefault(value =>
                value.Value.Count > 0 && call.Object.FindParameter(value.Key)?.Format is ParameterFormat.Secret
            )
            .Key;

    public string NameGuest(int vmid) => ResourceRef.Guest(vmid).Describe(cluster.Unfiltered);

    public string NameGuests(IEnumerable<int> vmids) => DisplayFormat.List(vmids.Order().Select(NameGuest));

    public void TouchGuests(IEnumerable<int> vmids, Effect effect = Effect.Changes) =>
        Touches.AddRange(
            vmids.Select(vmid => new PlannedTarget(new(Kind.Guest, PlanText.FormatNumber(vmid), cluster.Key), effect))
        );

    /// <summary>Creates the refusal of a state that an earlier step of a job can change.</summary>
    public WrongStateException Refuse(string reason) => new($"Cannot {Phrase}: {reason}");

    /// <summary>Creates the refusal of a request that can never be allowed.</summary>
    public WrongStateException Forbid(string reason) =>
        new($"Cannot {Phrase}: {reason}", RequestParameters.Argument) { Kind = StateErrorKind.Permanent };

    /// <summary>Reads a list or an object, without a cache. Each value has the form that a request would send.</summary>
    public async Task<List<RequestParameters>> ReadAsync(
        string template,
        IReadOnlyList<string> segments,
        CancellationToken cancellationToken
    )
    {
        var data = await client.GetJsonAsync(template, segments, [], cancellationToken);
        return data.ValueKind is JsonValueKind.Array ? [.. data.EnumerateArray().Select(ToValues)] : [ToValues(data)];
    }

    /// <summary>Returns the path with the node that the guest is on now.</summary>
    public PathMatch Locate(PathTemplate template, PathMatch path) =>
        template.Fill(name => name is "node" ? guest!.Guest.Node : path[name]!);

    /// <summary>An edit that only spells out a default changes nothing.</summary>
    private string? GetEffective(RequestParameters? values, string key) =>
        values?.Find(key) ?? (call.Method is SettingObject.Put ? call.Object.FindParameter(key)?.Default : null);

    private static RequestParameters ToValues(JsonElement row)
    {
        RequestParameters values = [];
        foreach (var property in row.EnumerateObject().OrderBy(p => p.Name, StringComparer.Ordinal))
        {
            values[property.Name] =
                property.Value.ValueKind is JsonValueKind.Array
                    ? [.. property.Value.EnumerateArray().Select(ToText)]
                    : [ToText(property.Value)];
        }

        return values;
    }

    private static string ToText(JsonElement value) =>
        value.ValueKind is JsonValueKind.Object
            ? string.Join(',', ToValues(value).Select(option => $"{option.Key}={string.Join(';', option.Value)}"))
            : RequestParameters.ToText(value) ?? "";
}
