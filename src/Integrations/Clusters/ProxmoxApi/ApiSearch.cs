using Jarvis.Platform.Core;
using Jarvis.Platform.Search;
using Jarvis.Safety;

namespace Jarvis.Integrations.Clusters;

/// <summary>Finds operations by keywords or by path, and says for each whether Jarvis allows it to the caller.</summary>
internal sealed class ApiSearch(IEnumerable<IApiWriteCatalog> writeCatalogs)
{
    [Limit("Operations that a search of the Proxmox API returns")]
    private const int MaxResults = 6;

    /// <summary>For keywords, only the parameters that match are described, and the others are named.</summary>
    private const int MaxDescribedParameters = 4;

    private const int MaxTextLength = 200;
    private const int MaxChoices = 25;

    /// <summary>Parts of a path that are about guests, and the words that users have for those.</summary>
    private static readonly (string Part, string Words)[] PathWords =
    [
        ("/qemu", "vm guest"),
        ("/lxc", "guest"),
        ("/pools", "guest"),
    ];

    /// <param name="schema">Without it, only the reviewed reads are searched.</param>
    /// <param name="query">Keywords, or a path with or without its values.</param>
    /// <param name="role">The caller's role.</param>
    /// <param name="seesWholeCluster">Whether the caller's scope includes the whole cluster.</param>
    public List<ApiOperationRow> Find(ApiSchema? schema, string query, Role role, bool seesWholeCluster)
    {
        var reads = ApiReadTable.Rules.ToDictionary(rule => rule.Path.Text);
        List<Entry> entries = schema is null
            ? [.. reads.Keys.Select(path => CreateRead(path, null))]
            : [.. schema.Operations.Select(o => o.Method is "GET" ? CreateRead(o.Template, o) : CreateWrite(o))];

        var path = query.Split(' ').FirstOrDefault(word => word.StartsWith('/'));
        var atPath = entries.FindAll(entry =>
            entry.Path == path || new PathTemplate(entry.Path).Match(path ?? "", allowWildcards: true) is not null
        );
        if (atPath.Count > 0)
        {
            return
            [
                .. atPath.OrderBy(entry => entry.Method, StringComparer.Ordinal).Select(entry => ToRow(entry, null)),
            ];
        }

        var terms = Terms.Parse(query);
        return [.. Rank(entries, terms).Take(MaxResults).Select(entry => ToRow(entry, terms))];

        Entry CreateRead(string template, ApiOperation? operation)
        {
            var rule = reads.GetValueOrDefault(template);
            var refusal = rule is null ? "Jarvis does not list this read." : rule.FindRefusal(role, seesWholeCluster);
            var summary = rule?.MinRole is null ? null : rule.Reason;
            return new("GET", template, operation, summary, rule?.Parameters ?? [], "proxmox_get", refusal);
        }

        Entry CreateWrite(ApiOperation operation)
        {
            var catalog = writeCatalogs.FirstOrDefault(c => c.Find(operation.Method, operation.Template) is not null);
            var rule = catalog?.Find(operation.Method, operation.Template)
                ?? new([], "This write is not listed. A dedicated tool may do it; otherwise the user can in Proxmox.");
            var refusal = rule.Refusal ?? (role < Role.Operator ? "It needs the operator role." : null);
            return new(operation.Method, operation.Template, operation, null, rule.Parameters, catalog?.Tool, refusal);
        }
    }

    /// <summary>A rare term counts more, and so does one in the path. Of equal matches, the allowed and shorter comes first.</summary>
    private static IEnumerable<Entry> Rank(List<Entry> entries, string[] terms)
    {
        var weights = entries.ConvertAll(entry => Weigh(entry, terms));
        var rarity = terms
            .Select((_, i) => Math.Log(1 + (entries.Count / (1.0 + weights.Count(weight => weight[i] > 1)))))
            .ToList();
        return from pair in entries.Zip(weights)
            let score = pair.Second.Select((weight, i) => weight * rarity[i]).Sum()
            where score > 0
            orderby score * (pair.First.Refusal is null ? 1.2 : 1) descending, pair.First.Path.Length
            select pair.First;
    }

    private static double[] Weigh(Entry entry, string[] terms)
    {
        var parameters = entry.Operation?.Parameters.ToList() ?? [];
        var pathWords = PathWords.Where(word => entry.Path.Contains(word.Part, StringComparison.Ordinal));
        (double Weight, string Text)[] texts =
        [
            (3, $"{entry.Path} {string.Join(' ', pathWords.Select(word => word.Words))}"),
            (2.5, $"{entry.Summary} {entry.Operation?.Description}"),
            (2.5, string.Join(' ', parameters.Select(p => p.Key))),
            (1, string.Join(' ', parameters.Select(p => GetSearchText(p.Value)))),
        ];
        var fields = Array.ConvertAll(texts, text => (text.Weight, Terms: Terms.Parse(text.Text)));
        return Array.ConvertAll(terms, term => fields.FirstOrDefault(field => field.Terms.Contains(term)).Weight);
    }

    private static string GetSearchText(ApiParameter parameter) =>
        $"{ShortText.Cut(parameter.Description ?? "", MaxTextLength)} {string.Join(' ', parameter.Choices.Take(MaxChoices))} "
        + string.Join(' ', parameter.Keys.Keys);

    /// <summary>Describes the parameters that match the terms, or all of them without terms.</summary>
    private static ApiOperationRow ToRow(Entry entry, string[]? terms)
    {
        var all = entry.Operation?.Parameters.ToDictionary() ?? [];
        int CountMatches(string name) =>
            terms is null
                ? 0
                : (2 * Terms.Parse(name).Intersect(terms).Count())
                    + Terms.Parse(GetSearchText(all[name])).Intersect(terms).Count();

        List<string> allowed = entry.Refusal is null
            ? [.. entry.Parameters.Where(name => entry.Operation is null || all.ContainsKey(name))]
            : [];
        var described = allowed
            .Where(name =>
                all.ContainsKey(name) && (terms is null || entry.Operation!.IsRequired(name) || CountMatches(name) > 0)
            )
            .OrderByDescending(name => entry.Operation!.IsRequired(name))
            .ThenByDescending(CountMatches)
            .Take(terms is null ? int.MaxValue : MaxDescribedParameters)
            .ToList();
        return new(
            entry.Method,
            entry.Path,
            entry.Summary ?? Shorten(entry.Operation?.Description),
            entry.Refusal is null ? entry.Tool : null,
            entry.Refusal,
            [.. described.Select(name => Describe(name, all[name], entry.Operation!.IsRequired(name)))],
            string.Join(' ', allowed.Except(described))
        );
    }

    private static string Describe(string name, ApiParameter parameter, bool isRequired)
    {
        var required = isRequired ? ", required" : "";
        var byDefault = parameter.Default is { } value ? $", default {Shorten(value)}" : "";
        return $"{name} ({DescribeType(parameter)}{required}{byDefault}): {Shorten(parameter.Description)}";
    }

    private static string DescribeType(ApiParameter parameter)
    {
        if (parameter.Item is { } item)
        {
            return $"list of {DescribeType(item)}";
        }

        if (parameter.Keys.Count > 0)
        {
            var keys = parameter.Keys.Where(key => key.Value.Alias is null);
            return string.Join(',', keys.Select(key => $"{key.Key}=<{DescribeType(key.Value)}>"));
        }

        var more = parameter.Choices.Count > MaxChoices ? "|…" : "";
        return parameter.Choices.Count > 0
            ? string.Join('|', parameter.Choices.Take(MaxChoices)) + more
            : parameter.Type;
    }

    private static string Shorten(string? text) => PlainText.Joined(text ?? "", MaxTextLength);

    private sealed record Entry(
        string Method,
        string Path,
        ApiOperation? Operation,
        string? Summary,
        IReadOnlyCollection<string> Parameters,
        string? Tool,
        string? Refusal
    );
}

/// <summary>An operation has either the <c>Tool</c> that runs it or a <c>Refusal</c>. Only allowed parameters are listed.</summary>
public sealed record ApiOperationRow(
    string Method,
    string Path,
    string Description,
    string? Tool,
    string? Refusal,
    IReadOnlyList<string> Parameters,
    string OtherParameters
);

public sealed record ApiSearchResult(IReadOnlyList<ApiOperationRow> Items, IReadOnlyList<string> Warnings);
