using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Planning;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Operations.ProxmoxSettings;

/// <summary>Finds what a change of the firewall affects, and says where it has no effect.</summary>
internal sealed class FirewallRules : ISettingRules
{
    private const string ClusterPath = "/cluster/firewall";

    // A rule can name an alias or IP set with its scope, as in "dc/office".
    private const string GuestScope = "guest";
    private const string ClusterScope = "dc";

    /// <summary>The objects that Proxmox itself applies to the nodes.</summary>
    private static readonly string[] BuiltIn =
    [
        "ipset management",
        "ipset blacklist",
        "alias local_network",
        "alias cluster_network",
    ];

    public async Task CheckAsync(SettingEdit edit, CancellationToken cancellationToken)
    {
        if (edit.Call.Object.Family is not SettingFamily.Firewalls)
        {
            return;
        }

        await RequireGroupAsync(edit, cancellationToken);
        await RequireEmptyAsync(edit, cancellationToken);
        await (
            edit.Guest is { } guest
                ? CheckGuestAsync(edit, guest, cancellationToken)
                : CheckSharedAsync(edit, cancellationToken)
        );
        if ((await edit.ReadAsync($"{ClusterPath}/options", [], cancellationToken))[0].Find("enable") is null or "0")
        {
            edit.Warnings.Add(
                "The datacenter's firewall is off, so no rule has an effect. Turn it on in Proxmox under Datacenter → Firewall → Options."
            );
        }
    }

    /// <summary>Returns the alias, IP set or group that the call changes, such as "ipset web". Null for a guest's own rules.</summary>
    private static string? GetObject(SettingCall call) =>
        (
            call.Kind switch
            {
                "alias" or "ipset" or "group" => $"{call.Kind} {call.Id}",
                "ipset-entry" => $"ipset {call.Path["name"]}",
                _ => call.Path["group"] is { } group ? $"group {group}" : null,
            }
        )?.ToLowerInvariant();

    /// <summary>Returns the objects that a rule or an entry of an IP set can name, except those of the other scope.</summary>
    private static IEnumerable<string> ListReferences(RequestParameters row, string otherScope)
    {
        var addresses =
            from address in $"{row.Find("source")},{row.Find("dest")},{row.Find("cidr")}".ToLowerInvariant().Split(',')
            let name = address.Trim().TrimStart('+', '!')
            where !name.StartsWith($"{otherScope}/", StringComparison.Ordinal)
            select $"{(address.Contains('+', StringComparison.Ordinal) ? "ipset" : "alias")} {name.Split('/')[^1]}";
        return row.Find("type") is "group" ? [$"group {row.Find("action")}".ToLowerInvariant()] : addresses;
    }

    private static string GetPath(GuestView guest) =>
        $"/nodes/{{node}}/{(guest.Type is GuestType.Vm ? "qemu" : "lxc")}/{{vmid}}/firewall";

    private static async Task RequireGroupAsync(SettingEdit edit, CancellationToken cancellationToken)
    {
        if (edit.Call.Kind is "rule" && edit.After?.Find("type") is "group")
        {
            var groups = await edit.ReadAsync($"{ClusterPath}/groups", [], cancellationToken);
            if (edit.After.Find("action") is { } name && !groups.Exists(group => group.Find("group") == name))
            {
                throw edit.Refuse($"there is no security group {PlainText.Shown(name, 64)}.");
            }
        }
    }

    private static async Task RequireEmptyAsync(SettingEdit edit, CancellationToken cancellationToken)
    {
        if (edit is { After: null, Call.Kind: "ipset" or "group" })
        {
            var path = edit.Locate(edit.Call.Path.Template, edit.Call.Path);
            if (await edit.ReadAsync(path.Template.Text, path.Segments, cancellationToken) is not [])
            {
                throw edit.Refuse("it is not empty. Remove its entries first.");
            }
        }
    }

    private static async Task CheckGuestAsync(SettingEdit edit, GuestHandle handle, CancellationToken cancellationToken)
    {
        var (path, name) = (GetPath(handle.Guest), handle.Guest.DisplayName);
        string[] segments = [handle.Guest.Node, PlanText.FormatNumber(handle.Vmid)];
        if (
            edit is { After: null, Call.Kind: "alias" or "ipset" }
            && await UsesAsync(edit, handle.Guest, [GetObject(edit.Call)!], ClusterScope, cancellationToken)
        )
        {
            throw edit.Refuse("a rule or an IP set of the guest uses it.");
        }

        var editsOptions = edit.Call.Kind is "firewall-options";
        var options = editsOptions
            ? edit.After!
            : (await edit.ReadAsync($"{path}/options", segments, cancellationToken))[0];
        if (options.Find("enable") is not "1")
        {
            edit.Warnings.Add($"The firewall of {name} is off, so its rules have no effect.");
            return;
        }

        var config = await handle.ReadConfigAsync(cancellationToken);
        var unfiltered = config
            .Settings.Where(setting =>
                GuestDevice.GetKind(setting.Key) is "net"
                && PropertyString.Parse(setting.Value, "")["firewall"] is not "1"
            )
            .Select(setting => setting.Key)
            .ToList();
        if (unfiltered.Count > 0)
        {
            edit.Warnings.Add(
                $"The Firewall option is off on {PlanText.FormatList(unfiltered)} of {name}, so no rule applies there."
            );
        }

        foreach (
            var (key, fallback, direction) in new[] { ("policy_in", "DROP", "to"), ("policy_out", "ACCEPT", "from") }
        )
        {
            if (
                editsOptions
                && (options.Find(key) ?? fallback) is not "ACCEPT"
                && edit.ChangedKeys.Intersect(["enable", key]).Any()
            )
            {
                edit.Warnings.Add(
                    PlanWarning.Downtime(
                        $"The firewall blocks every connection {direction} {name} that no rule allows."
                    )
                );
            }
        }
    }

    /// <summary>Checks an alias, IP set or group of the datacenter, with everything that contains it.</summary>
    private static async Task CheckSharedAsync(SettingEdit edit, CancellationToken cancellationToken)
    {
        HashSet<string> affected = [GetObject(edit.Call)!];
        foreach (var (kind, list, key) in new[] { ("ipset", "ipset", "name"), ("group", "groups", "group") })
        {
            foreach (var row in await edit.ReadAsync($"{ClusterPath}/{list}", [], cancellationToken))
            {
                var content = await edit.ReadAsync(
                    $"{ClusterPath}/{list}/{{{key}}}",
                    [row.Find(key)!],
                    cancellationToken
                );
                if (content.Exists(entry => affected.Overlaps(ListReferences(entry, GuestScope))))
                {
                    affected.Add($"{kind} {row.Find(key)}".ToLowerInvariant());
                }
            }
        }

        var hostRules = await edit.ReadAsync($"{ClusterPath}/rules", [], cancellationToken);
        foreach (var node in edit.Cluster.Unfiltered.View.Nodes.Where(node => !node.Missing))
        {
            if (node.Status is not NodeStatus.Online)
            {
                throw edit.Refuse($"{node.Name} is not online, so it is unknown whether its firewall uses it.");
            }

            hostRules.AddRange(await edit.ReadAsync("/nodes/{node}/firewall/rules", [node.Name], cancellationToken));
        }

        if (affected.Overlaps(BuiltIn) || hostRules.Exists(rule => affected.Overlaps(ListReferences(rule, GuestScope))))
        {
            throw edit.Forbid(
                "it affects the firewall of a node, where a mistake can lock everyone out. Change it in Proxmox under Datacenter → Firewall."
            );
        }

        var users = await GuestScanner.FindAsync(
            edit,
            (guest, token) => UsesAsync(edit, guest, affected, GuestScope, token),
            cancellationToken
        );
        var vmids = users.ConvertAll(guest => guest.Vmid);
        if (edit is { After: null, Call.Kind: "alias" or "ipset" or "group" } && vmids.Count + affected.Count > 1)
        {
            throw edit.Refuse(
                $"it is in use by {(vmids.Count > 0 ? edit.NameGuests(vmids) : "an IP set or a security group")}."
            );
        }

        edit.TouchGuests(vmids);
        if (vmids.Count > 0)
        {
            edit.Warnings.Add($"This changes the firewall of {edit.NameGuests(vmids)}.");
        }
    }

    private static async Task<bool> UsesAsync(
        SettingEdit edit,
        GuestView guest,
        HashSet<string> objects,
        string otherScope,
        CancellationToken cancellationToken
    )
    {
        var path = GetPath(guest);
        string[] segments = [guest.Node, PlanText.FormatNumber(guest.Vmid)];
        var rows = await edit.ReadAsync($"{path}/rules", segments, cancellationToken);
        foreach (
            var set in edit.Call.Kind is "alias"
                ? await edit.ReadAsync($"{path}/ipset", segments, cancellationToken)
                : []
        )
        {
            rows.AddRange(
                await edit.ReadAsync($"{path}/ipset/{{name}}", [.. segments, set.Find("name")!], cancellationToken)
            );
        }

        return rows.Exists(row => objects.Overlaps(ListReferences(row, otherScope)));
    }
}
