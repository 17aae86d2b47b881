using System.Net;
using System.Text.Json.Nodes;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Operations.Networks;

/// <summary>The difference between two configurations of a node, from which the plan, the read-back and the undo follow.</summary>
internal sealed class NetworkChange(string node, NetworkConfig before, NetworkConfig after)
{
    private const int MaxNames = 4;
    private const int MaxDepth = 4;

    public string Node => node;

    public NetworkConfig Before => before;

    public NetworkConfig After => after;

    /// <summary>The interfaces that are created, edited or removed.</summary>
    public IReadOnlyList<string> Names { get; } = before.ListDifferences(after);

    public IEnumerable<NodeInterface> Removed => before.Interfaces.Where(item => after[item.Name] is null);

    /// <summary>The addresses that the node still has afterwards, also after its next boot.</summary>
    public IEnumerable<IPAddress> KeptAddresses =>
        after
            .Interfaces.Where(item =>
                item.Autostarts || !Names.Contains(item.Name) || after.FindUser(item.Name) is not null
            )
            .SelectMany(item => item.Addresses);

    /// <summary>Names what changes: "the bridge vmbr0 on pve1".</summary>
    public string Subject =>
        Names is [var name]
            ? $"the {(after[name] ?? before[name])!.Noun} {name} on {node}"
            : $"the network of {node} ({NameList.Format(Names, MaxNames)})";

    public (string Proposed, string Done) Verb =>
        Names switch
        {
            [var name] when before[name] is null => ("Create", "Created"),
            [var name] when after[name] is null => ("Remove", "Removed"),
            _ => ("Change", "Changed"),
        };

    public List<Change> ListRows() => [.. Names.SelectMany(ListRows)];

    /// <summary>Returns the <see cref="InterfaceChange"/>s that restore the earlier values.</summary>
    public JsonArray BuildUndo() => [.. Names.Select(BuildUndo)];

    /// <summary>False if an earlier value was written by hand, and no request may set it.</summary>
    public bool CanUndo =>
        Names.All(name =>
            ListChangedSettings(name)
                .All(setting => before[name]?[setting.Key] is not { } old || setting.Values.Parse(old) is not null)
        );

    /// <summary>Whether the change concerns the traffic of an interface, directly or in one below it.</summary>
    public bool Affects(string name, int depth = 0)
    {
        if (before[name] is not { } item)
        {
            return NodeInterface.ParseVlanName(name).Device is { } device && Affects(device, depth + 1);
        }

        return !item.With("comments", null).Matches(after[name]?.With("comments", null))
            || (depth < MaxDepth && item.Lower.Any(lower => Affects(lower, depth + 1)));
    }

    /// <summary>Returns a part of the change that the kernel does not show, or null. ifupdown2 only warns about some failures.</summary>
    public string? FindMissing(IReadOnlyList<NodeLink> links) =>
        Names.Select(name => FindMissing(name, links)).FirstOrDefault(missing => missing is not null);

    private string? FindMissing(string name, IReadOnlyList<NodeLink> links)
    {
        var link = links.FirstOrDefault(candidate => candidate.Name == name);
        if (after[name] is not { } item)
        {
            // A port such as eno1.20 stays as long as a bridge uses it.
            var staysUp = after.FindUser(name) is not null || !before[name]!.Autostarts;
            return link is null || staysUp ? null : $"{name} still exists";
        }

        // A bond controls its slaves, and the configuration can call a network device by an alternative name.
        var isHidden = after.FindUser(name)?.Type is "bond" || (link is null && item.Type is "eth");
        if (isHidden || !item.Autostarts || (before[name] is not null && !Affects(name)))
        {
            return null;
        }

        if (link is not { IsUp: true })
        {
            return $"{name} is not up";
        }

        var detached = links.FirstOrDefault(port => item.Ports.Contains(port.Name) && port.Master != name);
        var cidr = item.Cidrs.Except(link.Addresses).FirstOrDefault();
        var gateway = new[] { item["gateway"], item["gateway6"] }
            .OfType<string>()
            .Except(link.Gateways)
            .FirstOrDefault();
        return item switch
        {
            _ when detached is not null => $"{detached.Name} is not attached to {name}",
            _ when cidr is not null => $"{name} lacks the address {cidr}",
            _ when gateway is not null => $"{name} lacks the gateway {gateway}",
            { Mtu: { } mtu } when mtu != before[name]?.Mtu && mtu != link.Mtu => $"{name} has another MTU",
            _ when link.IsVlanAware != item.Settings.ContainsKey("bridge_vlan_aware") =>
                $"{name} is {(link.IsVlanAware ? "still" : "not")} VLAN aware",
            _ => null,
        };
    }

    private IEnumerable<InterfaceSetting> ListChangedSettings(string name) =>
        InterfaceSetting.All.Where(setting => before[name]?[setting.Key] != after[name]?[setting.Key]);

    private IEnumerable<Change> ListRows(string name)
    {
        var (old, item) = (before[name], after[name]);
        if (old is null || item is null)
        {
            yield return new(name, old?.Noun, item is null ? "removed" : $"new {item.Noun}");
        }

        foreach (var setting in ListChangedSettings(name))
        {
            yield return new($"{name}: {setting.Label}", Show(old), Show(item))
            {
                IsUntrusted = setting.Key is "comments",
                IsDetail = item is null,
            };

            string? Show(NodeInterface? side) => side is null ? null : setting.Show(side[setting.Key]);
        }
    }

    private JsonObject BuildUndo(string name)
    {
        JsonObject undo = new() { ["name"] = name };
        if (before[name] is not { } old)
        {
            undo["remove"] = true;
            return undo;
        }

        if (after[name] is null)
        {
            undo["create"] = old.Type;
            undo["autostart"] = false;
        }

        foreach (var setting in ListChangedSettings(name))
        {
            undo[setting.Argument] = setting.ToArgument(old[setting.Key]);
        }

        return undo;
    }
}
