using System.Text.Json;
using Jarvis.Integrations.Clusters;
using Jarvis.Operations.FormOptions;
using Jarvis.Operations.Planning;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Operations.ProxmoxSettings;

/// <summary>Edits a pool. A request lists only the members that join it or, with <c>delete</c>, leave it.</summary>
internal sealed class PoolEditor(ReferenceService references) : SettingEditor
{
    private const string Guests = "vms";
    private const string Storages = "storage";
    private const string Comment = "comment";
    private const string AllowMove = "allow-move";
    private static readonly string[] MemberKeys = [Guests, Storages];

    public override IReadOnlyList<string> Kinds => ["pool"];

    public override IEnumerable<PrivilegeRequirement> ListPrivileges(SettingEdit edit) =>
        [
            .. base.ListPrivileges(edit),
            .. edit.Call.Vmids.Select(vmid => RequireMember($"/vms/{vmid}", "VM.Allocate")),
            .. edit.Call.ListItems(Storages).Select(id => RequireMember($"/storage/{id}", "Datastore.Allocate")),
        ];

    public override async Task<SettingState> ReadAsync(SettingEdit edit, CancellationToken cancellationToken)
    {
        var state = await base.ReadAsync(edit, cancellationToken);
        if (state.Item is null)
        {
            return state;
        }

        // Only the first form takes a nested pool, and only the second exists before Proxmox VE 8.1.
        var id = edit.Call.Id!;
        var pool = id.Contains('/', StringComparison.Ordinal)
            ? (await edit.Client.GetJsonAsync("/pools", [], [new("poolid", id)], cancellationToken))[0]
            : await edit.Client.GetJsonAsync("/pools/{poolid}", [id], [], cancellationToken);
        RequestParameters members = new()
        {
            [Guests] = ListMembers(pool, "vmid"),
            [Storages] = ListMembers(pool, Storages),
        };
        return state with { Item = Merge(state.Item, Normalize(edit.Call.Object, members)) };
    }

    public override RequestParameters? Apply(SettingEdit edit)
    {
        var after = base.Apply(edit);
        if (edit.Call.Method is not SettingObject.Put)
        {
            return after;
        }

        RequestParameters changes = new() { [SettingCall.DeleteKey] = [], [AllowMove] = [] };
        foreach (var key in MemberKeys)
        {
            var (members, named) = (Split(edit.Before, key), edit.Call.ListItems(key));
            var values = Removes(edit) ? members.Except(named) : members.Union(named);
            changes[key] = edit.Call.Object.FindParameter(key)!.Normalize([.. values]);
        }

        return Merge(after, changes);
    }

    public override async Task CheckAsync(SettingEdit edit, CancellationToken cancellationToken)
    {
        var id = edit.Call.Id!;
        var parent = id[..Math.Max(id.LastIndexOf('/'), 0)];
        if (edit.Before is null && parent.Length > 0 && !edit.State.Rows.Any(row => row.Find("poolid") == parent))
        {
            throw edit.Refuse($"there is no pool {parent}.");
        }

        if (edit.After is null)
        {
            RequireEmpty(edit);
        }

        foreach (var origin in ListEarlierPools(edit).OfType<string>().Distinct())
        {
            var leaving = edit.Call.Vmids.Where(vmid => edit.Cluster.Unfiltered.Guest(vmid)?.Pool == origin);
            if (edit.Call.Values.Find(AllowMove) is not "1")
            {
                throw edit.Refuse(
                    $"the pool {origin} has {edit.NameGuests(leaving)}. To move a guest, set “{AllowMove}” to true."
                );
            }

            edit.Warnings.Add($"This takes {edit.NameGuests(leaving)} out of the pool {origin}.");
        }

        var storages = await edit.ReadAsync("/storage", [], cancellationToken);
        if (
            edit.Call.ListItems(Storages).Except(storages.Select(row => row.Find(Storages))).FirstOrDefault() is
            { } missing
        )
        {
            throw edit.Refuse($"there is no storage {PlainText.Shown(missing, 64)}.");
        }

        var pools = ListEarlierPools(edit).OfType<string>().Append(id).ToList();
        var settings = (await references.ListAsync(cancellationToken))
            .Where(reference => reference.Target.Kind is ReferenceKind.Pool && pools.Contains(reference.Target.Id))
            .Where(reference => reference.Target.Clusters is [] || reference.Target.Clusters.Contains(edit.Cluster.Key))
            .Select(reference => reference.PublicSetting)
            .Distinct()
            .ToList();
        if (settings.Count > 0 && (edit.After is null || edit.ChangedKeys.Contains(Guests)))
        {
            edit.Warnings.Add(
                $"This changes which guests these settings of Jarvis cover: {DisplayFormat.List(settings)}."
            );
        }
    }

    /// <summary>Other tools add new guests to a pool, so only the members that the call names matter.</summary>
    public override string GetBoundState(SettingEdit edit) => string.Join('\n', ListUndoFacts(edit));

    public override IEnumerable<(string Key, string Value)> ListUndoFacts(SettingEdit edit) =>
        [
            (
                edit.Call.Item,
                Serialize(edit.State.Item is { } pool ? Select(pool, key => !MemberKeys.Contains(key)) : null)
            ),
            .. edit.Call.Vmids.Select(vmid => ($"{vmid}/pool", edit.Cluster.Unfiltered.Guest(vmid)?.Pool ?? "")),
        ];

    public override RequestParameters CreateRequest(SettingEdit edit, ApiOperation operation)
    {
        var request = base.CreateRequest(edit, operation);
        if (edit.Call.Method is not SettingObject.Put)
        {
            return request;
        }

        request = Merge(request, Merge(Select(edit.Call.Values, key => key is SettingCall.DeleteKey or AllowMove), []));
        request = Merge(request, ListMoved(edit));
        request[Comment] = [edit.After!.Find(Comment) ?? ""];
        return request;
    }

    public override SettingCall? CreateUndo(SettingEdit edit)
    {
        if (edit.Call.Method is not SettingObject.Put)
        {
            return base.CreateUndo(edit);
        }

        var values = Merge(null, ListMoved(edit));
        var origins = ListEarlierPools(edit).Distinct().ToList();
        if (origins.Exists(pool => pool is not null))
        {
            // One request can return guests to one pool, and change nothing else.
            values[AllowMove] = ["1"];
            return origins is [var origin] && edit.ChangedKeys.All(key => key is Guests)
                ? edit.Call.Address(SettingObject.Put, origin, values)
                : null;
        }

        if (values.Count > 0 && !Removes(edit))
        {
            values[SettingCall.DeleteKey] = ["1"];
        }

        if (edit.ChangedKeys.Contains(Comment))
        {
            values[Comment] = edit.Before!.GetValueOrDefault(Comment) ?? [];
        }

        return edit.Call.Address(SettingObject.Put, edit.Call.Id, values);
    }

    private static PrivilegeRequirement RequireMember(string path, string privilege) =>
        new(path, [privilege]) { Alternative = new(path, ["Permissions.Modify"]) };

    private static bool Removes(SettingEdit edit) => edit.Call.Values.Find(SettingCall.DeleteKey) is "1";

    private static string[] Split(RequestParameters? pool, string key) => pool?.Find(key)?.Split(',') ?? [];

    private static string[] ListMembers(JsonElement pool, string key) =>
        [
            .. pool.GetProperty("members")
                .EnumerateArray()
                .Select(member => member.TryGetProperty(key, out var id) ? RequestParameters.ToText(id) : null)
                .OfType<string>(),
        ];

    /// <summary>Proxmox refuses a whole request that adds a present member, or removes an absent one.</summary>
    private static RequestParameters ListMoved(SettingEdit edit)
    {
        RequestParameters moved = [];
        foreach (var key in MemberKeys)
        {
            var members = Split(edit.Before, key);
            var named = edit.Call.ListItems(key).Where(id => members.Contains(id) == Removes(edit));
            moved[key] = edit.Call.Object.FindParameter(key)!.Normalize([.. named]);
        }

        return moved;
    }

    /// <summary>Returns the pool that each joining guest leaves, or null for a guest without one.</summary>
    private static IEnumerable<string?> ListEarlierPools(SettingEdit edit) =>
        edit
            .Call.Vmids.Where(vmid =>
                !Removes(edit) && !Split(edit.Before, Guests).Contains(PlanText.FormatNumber(vmid))
            )
            .Select(vmid => edit.Cluster.Unfiltered.Guest(vmid)?.Pool)
            .Select(pool => pool == edit.Call.Id ? null : pool);

    private static void RequireEmpty(SettingEdit edit)
    {
        var prefix = $"{edit.Call.Id}/";
        string[] members =
        [
            .. Split(edit.Before, Guests).Select(vmid => edit.NameGuest(int.Parse(vmid, provider: null))),
            .. Split(edit.Before, Storages),
            .. edit
                .State.Rows.Select(row => row.Find("poolid")!)
                .Where(id => id.StartsWith(prefix, StringComparison.Ordinal)),
        ];
        if (members.Length > 0)
        {
            throw edit.Refuse($"it still contains {DisplayFormat.List(members)}.");
        }
    }
}
