using Jarvis.Simulator.Access;

namespace Jarvis.Simulator.Api;

/// <summary>
/// Checks a request against the endpoint table before its handler runs: first privileges, then parameters.
/// </summary>
internal static class RequestValidator
{
    /// <summary>No authentication required.</summary>
    public const string World = "world";

    /// <summary>Any authenticated caller. The handler checks or filters by privilege.</summary>
    public const string All = "all";

    /// <summary>Only root@pam itself.</summary>
    public const string Root = "root";

    /// <summary>
    /// A rule is "/path A+B" (all of) or "/path A|B" (any of). " or " separates alternatives, and " and " separates
    /// requirements.
    /// </summary>
    public static void CheckPrivileges(ApiCall call)
    {
        var rule = call.Endpoint.Privileges;
        if (rule is World or All)
        {
            return;
        }

        if (rule == Root)
        {
            _ = call.Permissions.Principal.IsRoot
                ? true
                : throw new PveException(403, "Permission check failed (user != root@pam)");
            return;
        }

        foreach (var requirement in rule.Split(" and "))
        {
            var alternatives = requirement.Split(" or ");
            if (Array.Exists(alternatives, a => IsSatisfied(call, a)))
            {
                continue;
            }

            if (alternatives.Length > 1)
            {
                throw EffectivePermissions.Denied();
            }

            var (path, privileges) = ExpandRule(call, requirement);
            if (privileges.Contains('+', StringComparison.Ordinal))
            {
                call.Permissions.Require(path, privileges.Split('+'));
            }

            throw EffectivePermissions.Denied(path, privileges);
        }
    }

    public static void CheckParameters(ApiCall call)
    {
        var errors = new SortedDictionary<string, string>(StringComparer.Ordinal);
        foreach (var (name, values) in call.Arguments)
        {
            var parameter = VersionDifferences.HasParameter(call.Cluster.Release, name)
                ? call.Endpoint.FindParameter(name)
                : null;
            var problem = parameter switch
            {
                not null => parameter.Validate(values),
                _ when call.Path.ContainsKey(name) => null,
                _ => "property is not defined in schema and the schema does not allow additional properties",
            };
            if (problem is not null)
            {
                errors[name] = problem + "\n";
            }
        }

        foreach (var parameter in call.Endpoint.DeclaredParameters)
        {
            if (!parameter.Optional && !call.Arguments.ContainsKey(parameter.Name))
            {
                errors[parameter.Name] = "property is missing and it is not optional\n";
            }
        }

        foreach (var (name, value) in call.Path)
        {
            if (EndpointParameter.ForPath(name).Validate([value]) is { } format)
            {
                errors[name] = format + "\n";
            }
        }

        if (errors.Count > 0)
        {
            throw new PveException(400, "Parameter verification failed.", errors);
        }
    }

    private static bool IsSatisfied(ApiCall call, string rule)
    {
        var (path, privileges) = ExpandRule(call, rule);
        if (privileges == "self")
        {
            return call.Permissions.Principal.User == call.GetOptional("userid");
        }

        return privileges.Contains('|', StringComparison.Ordinal)
            ? call.Permissions.HasAny(path, Privileges.From(privileges.Split('|')))
            : call.Permissions.Has(path, Privileges.From(privileges.Split('+')));
    }

    private static (string Path, string Privileges) ExpandRule(ApiCall call, string rule)
    {
        var space = rule.IndexOf(' ', StringComparison.Ordinal);
        if (space < 0)
        {
            return ("/access", rule);
        }

        var path = rule[..space];
        for (
            var open = path.IndexOf('{', StringComparison.Ordinal);
            open >= 0;
            open = path.IndexOf('{', StringComparison.Ordinal)
        )
        {
            var close = path.IndexOf('}', open);
            var name = path[(open + 1)..close];
            var value = name == "node" ? call.Node : call.GetOptional(name) ?? "";
            path = path[..open] + value + path[(close + 1)..];
        }

        var privileges = rule[(space + 1)..];
        if (call.Context.Access.MajorVersion < 9 && privileges.StartsWith("VM.GuestAgent.", StringComparison.Ordinal))
        {
            privileges = "VM.Monitor";
        }

        return (path.Length > 1 ? path.TrimEnd('/') : path, privileges);
    }
}
