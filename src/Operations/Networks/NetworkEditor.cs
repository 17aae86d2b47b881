using System.Text.RegularExpressions;
using Jarvis.Operations.Planning;
using Jarvis.Safety;

namespace Jarvis.Operations.Networks;

/// <summary>Validates a request, and computes the configuration that it asks for.</summary>
internal static partial class NetworkEditor
{
    /// <summary>Proxmox adds a suffix such as v4094 for tagged guests, and Linux allows 15 characters.</summary>
    private const int MaxBridgeNameLength = 10;

    /// <exception cref="WrongStateException">The request is invalid, or changes nothing.</exception>
    public static NetworkChange Edit(string node, NetworkConfig before, IReadOnlyList<InterfaceChange> requests)
    {
        if (!requests.All(request => InterfaceSetting.IsName(request.Name)))
        {
            throw NetworkConfig.Invalid("An interface name has 2 to 15 letters and digits, as in vmbr1 or eno1.20.");
        }

        if (requests.GroupBy(request => request.Name).FirstOrDefault(group => group.Count() > 1) is { } repeated)
        {
            throw NetworkConfig.Invalid($"{repeated.Key} is listed twice. Put its settings into one change.");
        }

        var edited = requests.Select(request => (request.Name, Item: Edit(node, before, request))).ToList();
        // Twice, because a bond turns on the autostart of its slaves until the request has removed it.
        var after = edited.Concat(edited).Aggregate(before, (config, edit) => config.With(edit.Name, edit.Item));
        if (edited.TrueForAll(edit => before[edit.Name]?.Matches(after[edit.Name]) is true))
        {
            throw new WrongStateException($"The network of {node} already has these settings.")
            {
                Kind = StateErrorKind.AlreadyDone,
                Cause = CauseCode.NothingToDo,
            };
        }

        return ListErrors(after).Except(ListErrors(before)).FirstOrDefault() is { } error
            ? throw new WrongStateException(error, "changes")
            : new(node, before, after);
    }

    private static NodeInterface? Edit(string node, NetworkConfig config, InterfaceChange request)
    {
        var item = request.Create is { } type ? Create(node, config, request.Name, type) : Find(node, config, request);
        var given = InterfaceSetting.All.Where(setting => setting.GetRequested(request) is not null).ToList();
        if (request.Remove)
        {
            return item.Type is "eth" || request.Create is not null || given.Count > 0
                ? throw NetworkConfig.Invalid("remove takes only the name of a bridge, bond or VLAN.")
                : null;
        }

        var settings = given.FindAll(setting => setting.AppliesTo(item.Type));
        if (given.Select(s => s.Argument).Except(settings.Select(s => s.Argument)).FirstOrDefault() is { } argument)
        {
            throw NetworkConfig.Invalid($"The {item.Noun} {item.Name} has no setting {argument}.");
        }

        item = settings.Aggregate(item, (next, s) => next.With(s.Key, s.Parse(next.Name, s.GetRequested(request)!)));
        var stored = item.Normalize();
        return settings.Find(s => item[s.Key] is not null && item[s.Key] != stored[s.Key]) is { } ignored
            ? throw NetworkConfig.Invalid($"{ignored.Argument} of {item.Name} {DescribeCondition(ignored.Key)}.")
            : stored;
    }

    private static string DescribeCondition(string key) =>
        key switch
        {
            "bridge_vids" => "needs vlan_aware",
            "bond-primary" => "needs the mode active-backup",
            "bond_xmit_hash_policy" => "needs the mode 802.3ad or balance-xor",
            _ => "contradicts its name",
        };

    private static NodeInterface Find(string node, NetworkConfig config, InterfaceChange request)
    {
        var names = PlanText.FormatList(config.Interfaces.Select(item => item.Name).Where(InterfaceSetting.IsName));
        var item = config[request.Name]
            ?? throw new WrongStateException($"{node} has no interface {request.Name}. It has: {names}.", "changes");
        if (item.Type is not ("bridge" or "bond" or "vlan" or "eth"))
        {
            throw NetworkConfig.Invalid($"{item.Name} is not a network device, Linux bridge, Linux bond or VLAN.");
        }

        return (item["method"] ?? item["method6"]) is null
            ? item
            : throw NetworkConfig.Invalid(
                $"{item.Name} gets its address automatically, which Proxmox would turn off. "
                    + $"Edit /etc/network/interfaces on {node} instead."
            );
    }

    private static NodeInterface Create(string node, NetworkConfig config, string name, NewInterfaceType type)
    {
        if (config[name] is not null)
        {
            throw new WrongStateException($"{node} already has {name}. Leave out create to edit it.", "changes");
        }

        var (device, tag) = NodeInterface.ParseVlanName(name);
        var isBondName = BondName().IsMatch(name);
        var (proxmoxType, isValid, rule) = type switch
        {
            NewInterfaceType.Bridge => (
                "bridge",
                name.Length <= MaxBridgeNameLength && device is null && !isBondName,
                "up to 10 letters and digits, such as vmbr1"
            ),
            NewInterfaceType.Bond => ("bond", isBondName, "the form bond0"),
            _ => (
                "vlan",
                !isBondName && (tag is null || VlanTag().IsMatch(tag)),
                "a form such as vmbr0.20 or vlan20, with a tag from 1 to 4094"
            ),
        };
        return isValid && name is not "lo"
            ? NodeInterface.Create(name, proxmoxType).With("autostart", InterfaceSetting.On)
            : throw NetworkConfig.Invalid($"{name} is not a valid name for this type. It must have {rule}.");
    }

    /// <summary>Adds the errors that Proxmox accepts, although the result cannot work.</summary>
    private static IEnumerable<string> ListErrors(NetworkConfig config) =>
        [
            .. config.ListErrors(),
            .. config.Interfaces.Select(FindMissingSetting).OfType<string>(),
            .. from address in config.Addresses.CountBy(address => address)
            where address.Value > 1
            select $"Two interfaces cannot have the address {address.Key}.",
        ];

    private static string? FindMissingSetting(NodeInterface item) =>
        item.Type switch
        {
            "bond" when item.Ports.Length == 0 => $"The bond {item.Name} needs its slaves in ports.",
            "vlan" when item["vlan-raw-device"] is null => $"The VLAN {item.Name} needs vlan_device.",
            "vlan" when item["vlan-id"] is null => $"The VLAN {item.Name} needs vlan_tag.",
            _ when item["gateway"] is not null && item["cidr"] is null =>
                $"{item.Name} cannot have a gateway without an address.",
            _ when item["gateway6"] is not null && item["cidr6"] is null =>
                $"{item.Name} cannot have gateway6 without address6.",
            _ => null,
        };

    [GeneratedRegex(@"\Abond[0-9]{1,4}\z")]
    private static partial Regex BondName();

    [GeneratedRegex(@"\A(?:[1-9][0-9]{0,2}|[1-3][0-9]{3}|40[0-8][0-9]|409[0-4])\z")]
    private static partial Regex VlanTag();
}
