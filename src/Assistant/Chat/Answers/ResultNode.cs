using System.Text.Json;
using System.Text.Json.Nodes;
using Jarvis.Integrations.LanguageModels;
using Jarvis.Platform.Core;

namespace Jarvis.Assistant.Chat;

/// <summary>A value in a tool result, with its declaration. The parent of the whole result holds the call's arguments.</summary>
internal sealed record ResultNode(JsonElement Json, ResultMember Member, ResultNode? Parent)
{
    /// <summary>The name that selects all entries of a dictionary.</summary>
    public const string AllEntries = "*";

    private const string NotShown = "notShown";
    private const string NotShownSuffix = "NotShown";

    /// <summary>The capacity of which the value is the used part. 0 if that capacity is unknown.</summary>
    public double? Total { get; init; }

    /// <summary>Whether the value is an item of a list.</summary>
    public bool IsItem { get; init; }

    public ResultNode Arguments => Parent?.Arguments ?? this;

    /// <summary>The key of the cluster to which the value belongs, or null.</summary>
    public string? Cluster => FindNearest("cluster");

    /// <summary>The number, or its share of <see cref="Total"/>.</summary>
    public double? Number =>
        (Json.ValueKind, Total) switch
        {
            (JsonValueKind.Number, null) => Json.GetDouble(),
            (JsonValueKind.Number, > 0) => Json.GetDouble() / Total,
            _ => null,
        };

    public static ResultNode Create(JsonElement result, Type? resultType, JsonObject arguments)
    {
        var call = new ResultNode(JsonElement.Parse(arguments.ToJsonString()), new(""), null);
        var json =
            result.ValueKind is JsonValueKind.Array
                ? JsonSerializer.SerializeToElement(new { items = result })
                : result;
        return new(json, ResultMember.ForResult(resultType), call);
    }

    /// <summary>Returns the field of this value or of the nearest one around it.</summary>
    public string? FindNearest(string name) => Json.ReadString(name) ?? Parent?.FindNearest(name);

    /// <summary>Returns the value of a field, or the items of a list. A null is no value.</summary>
    public IEnumerable<ResultNode> GetChildren(string name)
    {
        if (name is ResultSectionAttribute.Self)
        {
            return [this];
        }

        if (name is AllEntries && Json.ValueKind is JsonValueKind.Object)
        {
            return Json.EnumerateObject().SelectMany(entry => GetChildren(entry.Name, entry.Value));
        }

        return Json.ReadElement(name) is { } value ? GetChildren(name, value) : [];
    }

    /// <summary>
    /// Returns the number of items that the tool left out of a list. <c>notShown</c> counts those of the first list, and
    /// <c>guestsNotShown</c> those of the list whose name starts with <c>guests</c>.
    /// </summary>
    public int CountOmitted(string list)
    {
        if (Json.ReadElement(list)?.ValueKind is not JsonValueKind.Array)
        {
            return 0;
        }

        var firstList = Json.EnumerateObject().First(entry => entry.Value.ValueKind is JsonValueKind.Array).Name;
        return Json.EnumerateObject()
            .Where(entry => entry.Name is NotShown ? list == firstList : CountsItemsOf(entry.Name, list))
            .Sum(entry => (int)(Json.ReadNumber(entry.Name) ?? 0));
    }

    private static bool CountsItemsOf(string name, string list) =>
        name.EndsWith(NotShownSuffix, StringComparison.Ordinal)
        && list.StartsWith(name[..^NotShownSuffix.Length], StringComparison.Ordinal);

    private IEnumerable<ResultNode> GetChildren(string name, JsonElement value)
    {
        var member = Member.Find(name) ?? new(name);
        return value.ValueKind is JsonValueKind.Array
            ? value
                .EnumerateArray()
                .Where(item => item.ValueKind is not JsonValueKind.Null)
                .Select(item => new ResultNode(item, member, this) { IsItem = true })
            : [new(value, member, this)];
    }
}
