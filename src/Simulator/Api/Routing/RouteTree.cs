namespace Jarvis.Simulator.Api;

/// <summary>Finds the endpoint of a method and path; a last segment <c>{name*}</c> takes the rest of the path.</summary>
internal sealed class RouteTree
{
    private readonly Branch root = new();

    public RouteTree(IEnumerable<PveEndpoint> endpoints)
    {
        foreach (var endpoint in endpoints)
        {
            var branch = root;
            foreach (var segment in endpoint.Segments)
            {
                branch = branch.GetOrAddChild(segment);
            }

            branch.Methods.Add(endpoint.Method, endpoint);
        }
    }

    /// <summary>The endpoint and the values of its path parameters, or null.</summary>
    public PveEndpoint? Find(string method, IReadOnlyList<string> path, IDictionary<string, string> values)
    {
        var branch = root;
        for (var i = 0; i < path.Count; i++)
        {
            if (branch.Literals.TryGetValue(path[i], out var next))
            {
                branch = next;
            }
            else if (branch.Placeholder is { } placeholder)
            {
                values[placeholder.Name] = placeholder.Tail ? string.Join('/', path.Skip(i)) : path[i];
                branch = placeholder.Branch;
                if (placeholder.Tail)
                {
                    break;
                }
            }
            else
            {
                return null;
            }
        }

        return branch.Methods.GetValueOrDefault(method);
    }

    /// <summary>The literal names below a path, as directory listings show them; null when nothing is there.</summary>
    public IReadOnlyList<string>? GetChildNames(IReadOnlyList<string> path)
    {
        var branch = root;
        foreach (var segment in path)
        {
            var next = branch.Literals.GetValueOrDefault(segment) ?? branch.Placeholder?.Branch;
            if (next is null)
            {
                return null;
            }

            branch = next;
        }

        return branch.Literals.Count == 0 ? null : [.. branch.Literals.Keys];
    }

    private sealed class Branch
    {
        public Dictionary<string, Branch> Literals { get; } = new(StringComparer.Ordinal);
        public Dictionary<string, PveEndpoint> Methods { get; } = new(StringComparer.Ordinal);
        public (string Name, bool Tail, Branch Branch)? Placeholder { get; private set; }

        public Branch GetOrAddChild(string segment)
        {
            if (!segment.StartsWith('{'))
            {
                return Literals.TryGetValue(segment, out var child) ? child : Literals[segment] = new Branch();
            }

            var name = segment.Trim('{', '}');
            Placeholder ??= (name.TrimEnd('*'), name.EndsWith('*'), new Branch());
            return Placeholder.Value.Branch;
        }
    }
}
