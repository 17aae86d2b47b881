using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Operations.Networks;

/// <summary>One request that stages an interface. <c>From</c> is null for a new one, and <c>To</c> for a removed one.</summary>
internal sealed record NetworkWrite(string Name, NodeInterface? From, NodeInterface? To)
{
    private const int MaxWritesPerInterface = 3;

    /// <summary>The settings that can conflict with those of other interfaces.</summary>
    private static readonly string[] SharedKeys =
    [
        "bridge_ports",
        "slaves",
        "bond-primary",
        "cidr",
        "cidr6",
        "gateway",
        "gateway6",
    ];

    /// <summary>
    /// Proxmox checks the whole file on each write, so every state on the way must be valid. If two interfaces wait for
    /// each other, one first gives up its ports and addresses. Only the last state is ever applied.
    /// </summary>
    /// <exception cref="WrongStateException">There is no such order.</exception>
    public static List<NetworkWrite> Order(NetworkChange change)
    {
        List<NetworkWrite> writes = [];
        var config = change.Before;
        var knownErrors = config.ListErrors().ToList();
        while (config.ListDifferences(change.After) is [_, ..] pending)
        {
            var direct = pending.Select(name => new NetworkWrite(name, config[name], change.After[name]));
            var releases = pending
                .Select(name => config[name])
                .OfType<NodeInterface>()
                .Select(item => new NetworkWrite(item.Name, item, Release(item)));
            var next = direct.Concat(releases).FirstOrDefault(IsPossible);
            if (next is null || writes.Count > MaxWritesPerInterface * change.Names.Count)
            {
                throw NetworkConfig.Invalid("Proxmox cannot stage these changes together. Split them into two calls.");
            }

            writes.Add(next);
            config = config.With(next.Name, next.To);
        }

        return writes;

        bool IsPossible(NetworkWrite write)
        {
            var result = config.With(write.Name, write.To);
            return result.ListDifferences(config).Contains(write.Name)
                && !result.ListErrors().Except(knownErrors).Any();
        }
    }

    public Task SendAsync(ProxmoxClient client, string node, CancellationToken cancellationToken)
    {
        const string Path = "/nodes/{node}/network";
        if (From is null)
        {
            return client.WriteJsonAsync(HttpMethod.Post, Path, [node], ListParameters(), cancellationToken);
        }

        var method = To is null ? HttpMethod.Delete : HttpMethod.Put;
        return client.WriteJsonAsync(method, Path + "/{iface}", [node, Name], ListParameters(), cancellationToken);
    }

    public Dictionary<string, string> ListParameters()
    {
        if (To is null)
        {
            return [];
        }

        // Without its addresses, an edit turns the interface to "manual". A flag is on in Proxmox even if it is 0.
        var keys = InterfaceSetting.All.Select(setting => setting.Key).ToList();
        var parameters = keys.Where(key => To[key] is not null && (To[key] != From?[key] || key is "cidr" or "cidr6"))
            .ToDictionary(key => key, key => To[key]!);
        parameters["type"] = To.Type;
        if (From is null)
        {
            parameters["iface"] = Name;
        }
        else if (keys.FindAll(key => To[key] is null && From[key] is not null) is [_, ..] deleted)
        {
            parameters["delete"] = string.Join(',', deleted);
        }

        return parameters;
    }

    private static NodeInterface Release(NodeInterface item) =>
        item with
        {
            Settings = item.Settings.RemoveRange(SharedKeys),
        };
}
