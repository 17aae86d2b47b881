using System.Globalization;
using System.Text.Json.Nodes;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Integrations.Clusters;

/// <summary>A write that the tables allow.</summary>
/// <param name="Object">The kind of object that it changes.</param>
/// <param name="Method">POST, PUT or DELETE.</param>
/// <param name="Path">The path. Its node can be a wildcard.</param>
/// <param name="Values">The normalized parameters. One without a value removes its setting.</param>
internal sealed record SettingCall(SettingObject Object, string Method, PathMatch Path, RequestParameters Values)
{
    public const string Tool = "proxmox_change";
    public const string DeleteKey = "delete";
    private const int MaxQuoteLength = 120;

    public string Kind => Object.Kind;

    /// <summary>Null for an object that always exists, and for a new rule without a position.</summary>
    public string? Id => Object.IdKey is { } key ? Values.Find(key) ?? Path[key] : null;

    /// <summary>The guest that has the object, or null.</summary>
    public int? Vmid =>
        ParseVmid(
            Kind switch
            {
                "replication-job" => Id?.Split('-')[0],
                "ha-resource" => Id?.Split(':')[^1],
                _ => Path["vmid"],
            }
        );

    /// <summary>The guest that has the object, or the guests that join or leave a pool.</summary>
    public IReadOnlyList<int> Vmids =>
        Vmid is { } vmid ? [vmid] : [.. ListItems("vms").Select(ParseVmid).OfType<int>()];

    /// <summary>Names the list or object that the call works on. It is the same for every spelling of the path.</summary>
    public string Item
    {
        get
        {
            var owner = Path["vmid"] ?? "cluster";
            var parent = Kind is "ipset-entry" ? Path["name"] : null;
            return $"{owner}/{Kind}/{parent}/{(Kind is "rule" ? Path["group"] : Id)}".ToUpperInvariant();
        }
    }

    /// <exception cref="WrongStateException">The tables do not list the path, a parameter or a value.</exception>
    public static SettingCall Parse(string method, string path, string? parameters, CallOrigin origin)
    {
        var isUndo = origin is CallOrigin.Undo;
        var (found, match) = SettingTable
            .Objects.Select(row => (row, Match: row.GetTemplate(method, isUndo)?.Match(path, allowWildcards: true)))
            .FirstOrDefault(candidate => candidate.Match is not null);
        if (match is null || match["vmid"] is PathTemplate.Wildcard)
        {
            throw RefusePath(method, path, match);
        }

        var allowed = found.ListParameters(method, isUndo).ToList();
        RequestParameters values = [];
        foreach (var (name, given) in ExpandDeletions(found, method, RequestParameters.Parse(parameters)))
        {
            var parameter = found.FindParameter(name);
            if (parameter is null || !allowed.Contains(parameter))
            {
                throw RefuseParameter(method, path, name, parameter, allowed);
            }

            var normalized = parameter.Normalize(given);
            var problem = values.TryAdd(name, normalized)
                ? normalized.Select(parameter.FindProblem).FirstOrDefault(text => text is not null)
                : "cannot be both set and deleted";
            if (problem is not null)
            {
                throw StateErrors.Permanent($"The parameter “{name}” {problem}.", RequestParameters.Argument);
            }
        }

        // Proxmox finds an entry of an IP set only by its stored spelling.
        if (match["cidr"] is { } entry)
        {
            match.Values["cidr"] = found.FindParameter("cidr")!.Normalize([entry])[0];
        }

        return new SettingCall(found, method, match, values).RequireComplete();
    }

    /// <summary>Creates the call of a dedicated tool, which checks its own request instead of the tables.</summary>
    public static SettingCall ForTool(string method, string kind, string id, RequestParameters values)
    {
        var row = SettingTable.Get(kind);
        if (method is not SettingObject.Post)
        {
            return new(row, method, row.Item.Fill(_ => id), values);
        }

        values[row.IdKey!] = [id];
        return new(row, method, row.List!.Fill(_ => id), values);
    }

    /// <summary>Reads the arguments of a call that the gate has seen. Null if they are invalid.</summary>
    public static SettingCall? FromArguments(JsonObject arguments)
    {
        try
        {
            return Parse(
                $"{arguments["method"]}".ToUpperInvariant(),
                $"{arguments["path"]}",
                (arguments[RequestParameters.Argument] as JsonObject)?.ToJsonString(),
                CallOrigin.Undo
            );
        }
        catch (WrongStateException)
        {
            return null;
        }
    }

    public string[] ListItems(string name) =>
        Values.Find(name)?.Split(',', StringSplitOptions.RemoveEmptyEntries) ?? [];

    /// <summary>Returns another call for the object with this ID. Null if no listed path can name it.</summary>
    public SettingCall? Address(string method, string? id, RequestParameters values)
    {
        foreach (var row in SettingTable.Objects.Where(row => row.Kind == Kind && row.List?.Text == Object.List?.Text))
        {
            var template = row.List is null && row != Object ? null : row.GetTemplate(method, isUndo: true);
            var path = template?.Fill(name => name == row.IdKey ? id ?? "" : Path[name]!);
            if (path is not null && template!.Match(path.ToString(), allowWildcards: true) is not null)
            {
                if (id is not null && path[row.IdKey!] is null)
                {
                    values[row.IdKey!] = [id];
                }

                return new(row, method, path, values);
            }
        }

        return null;
    }

    /// <summary>Returns the arguments of the tool. The node is a wildcard, because the guest can migrate.</summary>
    public JsonObject ToArguments()
    {
        JsonObject parameters = [];
        foreach (var (name, values) in Values)
        {
            // The redactor would mask even the empty value of a password.
            if (values.Count == 0 && Object.FindParameter(DeleteKey) is null)
            {
                parameters[DeleteKey] = $"{parameters[DeleteKey]},{name}".TrimStart(',');
            }
            else
            {
                parameters[name] = values.Count > 1 ? new JsonArray([.. values]) : string.Concat(values);
            }
        }

        return new()
        {
            ["method"] = Method,
            ["path"] = Path.Template.Fill(name => name is "node" ? PathTemplate.Wildcard : Path[name]!).ToString(),
            [RequestParameters.Argument] = parameters,
        };
    }

    private static int? ParseVmid(string? text) =>
        int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var vmid) ? vmid : null;

    /// <summary>Turns the names in <c>delete</c> into parameters without a value, so that the same list decides on them.</summary>
    private static IEnumerable<KeyValuePair<string, IReadOnlyList<string>>> ExpandDeletions(
        SettingObject found,
        string method,
        RequestParameters parameters
    )
    {
        var listsNames = method is SettingObject.Put && found.FindParameter(DeleteKey) is null;
        return parameters.SelectMany(parameter =>
            listsNames && parameter.Key is DeleteKey
                ? parameter
                    .Value.SelectMany(value => value.Split([',', ';', ' '], StringSplitOptions.RemoveEmptyEntries))
                    .Select(name => KeyValuePair.Create<string, IReadOnlyList<string>>(name, []))
                : [parameter]
        );
    }

    private static WrongStateException RefusePath(string method, string path, PathMatch? match)
    {
        var others = SettingTable
            .Objects.SelectMany(row => row.Methods.Where(other => Accepts(row, other)))
            .Distinct()
            .ToList();
        var reason = match is not null ? "A change names one guest, so its VMID cannot be *." : null;
        reason ??= SettingTable.FindAdvice(path, null);
        reason ??= others.Count > 0 ? $"This path takes {string.Join(" or ", others)}." : null;
        reason ??=
            "It changes guest options, pools, mappings, storages and guest firewalls, and removes backup and replication "
            + "jobs. Check the path's spelling, or make this change in Proxmox.";
        return StateErrors.Permanent(
            $"Jarvis does not allow {method} {PlainText.Shown(path, MaxQuoteLength)}. {reason}",
            "path"
        );

        bool Accepts(SettingObject row, string other) => row.GetTemplate(other, false)?.Match(path, true) is not null;
    }

    private static WrongStateException RefuseParameter(
        string method,
        string path,
        string name,
        SettingParameter? parameter,
        List<SettingParameter> allowed
    )
    {
        var reason =
            parameter is { Use: ParameterUse.Create } && method is SettingObject.Put
                ? "It cannot be changed after the object was created."
                : SettingTable.FindAdvice(path, name);
        reason ??=
            allowed.Count == 0
                ? "This request takes no parameters."
                : $"Allowed: {string.Join(", ", allowed.Select(other => other.Name))}.";
        return StateErrors.Permanent(
            $"Jarvis does not allow the parameter “{PlainText.Shown(name, MaxQuoteLength)}” here. {reason}",
            RequestParameters.Argument
        );
    }

    private SettingCall RequireComplete()
    {
        var key = Object.IdKey;
        var problem = (key, Id) switch
        {
            (not (null or "pos"), null or "") => $"The parameter “{key}” is required.",
            (not null, { } id) when Address(SettingObject.Delete, id, []) is null || !IsSafeId(id) =>
                $"The parameter “{key}” is not a valid name.",
            _ when Kind is "replication-job" && Vmid is null => "The ID of a replication job has the form 100-0.",
            _ when Method is SettingObject.Put && Values.Keys.All(name => name == key) => "Name a setting to change.",
            _ => null,
        };
        return problem is null ? this : throw StateErrors.Permanent(problem, RequestParameters.Argument);

        // Titles quote the ID.
        static bool IsSafeId(string id) =>
            id.Length <= MaxQuoteLength && id.All(c => char.IsAsciiLetterOrDigit(c) || "_-.:/".Contains(c));
    }
}
