using System.Text.RegularExpressions;

namespace Jarvis.Integrations.Clusters;

/// <summary>A row of <c>setting-objects.tsv</c>: a kind of configuration object, and where the API has it.</summary>
internal sealed partial record SettingObject
{
    public const string Post = "POST";
    public const string Put = "PUT";
    public const string Delete = "DELETE";

    /// <summary>In <see cref="Methods"/>, allows a POST only as the undo of a removal.</summary>
    public const string PostAsUndo = "UNDO";

    public required string Kind { get; init; }

    public required SettingFamily Family { get; init; }

    /// <summary>The methods that <c>proxmox_change</c> allows. A dedicated tool can use others.</summary>
    public required IReadOnlyList<string> Methods { get; init; }

    /// <summary>Lists the objects, and takes the POST. Null for an object that always exists.</summary>
    public required PathTemplate? List { get; init; }

    /// <summary>Takes PUT and DELETE. If it equals <see cref="List"/>, the ID is a parameter.</summary>
    public required PathTemplate Item { get; init; }

    /// <summary>The name of the ID in the list, in a POST and in <see cref="Item"/>.</summary>
    public required string? IdKey { get; init; }

    /// <summary>Whether a PUT has no <c>delete</c>, and erases what it omits.</summary>
    public required bool ReplacesAll { get; init; }

    /// <summary>The template of a permission path, then the privilege that every change needs there, if any.</summary>
    public required IReadOnlyList<string> Privilege { get; init; }

    /// <summary>The template that names an object after a verb.</summary>
    public required string Title { get; init; }

    public required string TitleWhenAdded { get; init; }

    public required IReadOnlyList<SettingParameter> Parameters { get; init; }

    public bool HasIdInPath => Item.Text != List?.Text;

    [GeneratedRegex(@"(?<=\A[a-z]+)(?:0|[1-9][0-9]?)\z")]
    private static partial Regex Index { get; }

    /// <summary>Returns the path that takes a method, or null if the method is not listed.</summary>
    public PathTemplate? GetTemplate(string method, bool isUndo) =>
        method switch
        {
            Post when Methods.Contains(Post) || (isUndo && Methods.Contains(PostAsUndo)) => List,
            Put or Delete when Methods.Contains(method) => Item,
            _ => null,
        };

    /// <summary>Finds a parameter by its name in a request. <c>serial0</c> finds <c>serial[n]</c>.</summary>
    public SettingParameter? FindParameter(string name)
    {
        var numbered = Index.Replace(name, "[n]");
        return name.Contains('[', StringComparison.Ordinal)
            ? null
            : Parameters.FirstOrDefault(parameter => parameter.Name == name || parameter.Name == numbered);
    }

    /// <summary>Returns the parameters that a caller may send with a method.</summary>
    public IEnumerable<SettingParameter> ListParameters(string method, bool isUndo) =>
        Parameters.Where(parameter =>
            (parameter.Name == IdKey && !HasIdInPath)
            || (method, parameter.Use) switch
            {
                (Post or Put, ParameterUse.Any) or (Post, ParameterUse.Create) or (Put, ParameterUse.Edit) => true,
                (Post, ParameterUse.Undo) => isUndo,
                _ => false,
            }
        );
}
