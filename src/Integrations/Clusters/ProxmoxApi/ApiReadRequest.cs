using System.Text.RegularExpressions;
using Jarvis.Safety;

namespace Jarvis.Integrations.Clusters;

/// <summary>A read that the table allows to its caller. It needs no schema: Proxmox validates the values.</summary>
internal sealed partial class ApiReadRequest
{
    private ApiReadRequest(ApiReadRule rule, PathMatch match, RequestParameters parameters) =>
        (Rule, Match, Parameters) = (rule, match, parameters);

    public ApiReadRule Rule { get; }

    public PathMatch Match { get; }

    public RequestParameters Parameters { get; }

    /// <summary>The nodes that the path and the parameters name. Proxmox would look an unknown one up in DNS.</summary>
    public IEnumerable<string> Nodes =>
        ((string[])["node", "check-node", "target"])
            .Select(Parameters.Find)
            .Append(Match["node"] is PathTemplate.Wildcard ? null : Match["node"])
            .OfType<string>();

    [GeneratedRegex(@"\A[ -~]{0,200}\z")]
    private static partial Regex PlainValue { get; }

    /// <exception cref="WrongStateException">The table does not allow the path or a parameter.</exception>
    public static ApiReadRequest Create(string path, RequestParameters parameters, Role role, bool seesWholeCluster)
    {
        var (rule, match) = ApiReadTable.Match(path);
        if (rule.FindRefusal(role, seesWholeCluster) is { } refusal)
        {
            throw new WrongStateException($"Cannot read {rule.Path}. {refusal}", "path");
        }

        foreach (var (name, values) in parameters)
        {
            if (!rule.Parameters.Contains(name))
            {
                var allowed = rule.Parameters.Count == 0 ? "none" : string.Join(", ", rule.Parameters);
                throw new WrongStateException(
                    $"{rule.Path} does not take the parameter “{PlainText.Shown(name, 60)}”. Its parameters: {allowed}.",
                    RequestParameters.Argument
                );
            }

            if (values is not [var value] || !PlainValue.IsMatch(value))
            {
                throw new WrongStateException(
                    $"The parameter “{name}” takes one value of at most 200 printable ASCII characters.",
                    RequestParameters.Argument
                );
            }
        }

        return new(rule, match, parameters);
    }
}
