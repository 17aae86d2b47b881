using System.Text.Json;
using System.Text.Json.Nodes;

namespace Jarvis.Platform.Core;

/// <summary>
/// A three-way merge. Objects are merged by field, and lists by item if each item is an object with a unique <c>id</c> or
/// <c>name</c>. Any other value is replaced as a whole. A path looks like <c>routes[Night].channels</c>.
/// </summary>
/// <remarks>A missing field or item is an undefined <see cref="JsonElement"/>, which differs from null.</remarks>
internal static class JsonMerge
{
    private static readonly string[] KeyFields = ["id", "name"];
    private static readonly JsonElement EmptyObject = JsonElement.Parse("{}");

    /// <summary>Returns the merged JSON, and the paths that both sides have changed in different ways.</summary>
    public static (string Json, List<string> Conflicts) Merge(
        JsonElement original,
        JsonElement mine,
        JsonElement theirs
    )
    {
        List<string> conflicts = [];
        return (MergeValue(original, mine, theirs, "", conflicts).GetRawText(), conflicts);
    }

    /// <summary>Returns the paths at which two values differ.</summary>
    public static List<string> Compare(JsonElement first, JsonElement second) => [.. Compare(first, second, "")];

    private static IEnumerable<string> Compare(JsonElement first, JsonElement second, string path)
    {
        if (AreEqual(first, second))
        {
            return [];
        }

        if (Split(first, second) is not [var firstParts, var secondParts])
        {
            return [path];
        }

        var paths =
            from key in firstParts.Keys.Union(secondParts.Keys)
            let partPath = GetPath(path, first, key)
            from changed in Compare(firstParts.GetValueOrDefault(key), secondParts.GetValueOrDefault(key), partPath)
            select changed;
        // If no item differs, their order does.
        return paths.DefaultIfEmpty(path);
    }

    private static JsonElement MergeValue(
        JsonElement original,
        JsonElement mine,
        JsonElement theirs,
        string path,
        List<string> conflicts
    )
    {
        if (AreEqual(mine, original) || AreEqual(mine, theirs))
        {
            return theirs;
        }

        if (AreEqual(theirs, original))
        {
            return mine;
        }

        var isObject = mine.ValueKind is JsonValueKind.Object;
        if (isObject && original.ValueKind is JsonValueKind.Undefined)
        {
            // Both sides have added the entry, such as the thresholds of one guest.
            original = EmptyObject;
        }

        if (
            Split(original, mine, theirs) is not [var originalParts, var myParts, var theirParts]
            || (isObject ? theirParts.Keys.Union(myParts.Keys) : MergeOrder(originalParts, myParts, theirParts))
                is not { } keys
        )
        {
            conflicts.Add(path);
            return theirs;
        }

        List<KeyValuePair<string, JsonNode?>> parts = [];
        foreach (var key in keys)
        {
            var part = MergeValue(
                originalParts.GetValueOrDefault(key),
                myParts.GetValueOrDefault(key),
                theirParts.GetValueOrDefault(key),
                GetPath(path, mine, key),
                conflicts
            );
            if (part.ValueKind is not JsonValueKind.Undefined)
            {
                parts.Add(new(key, JsonNode.Parse(part.GetRawText())));
            }
        }

        JsonNode merged = isObject ? new JsonObject(parts) : new JsonArray([.. parts.Select(part => part.Value)]);
        return JsonElement.Parse(merged.ToJsonString());
    }

    /// <summary>Returns the keys of both lists in their merged order, or null if both sides have reordered the items.</summary>
    private static List<string>? MergeOrder(
        OrderedDictionary<string, JsonElement> original,
        OrderedDictionary<string, JsonElement> mine,
        OrderedDictionary<string, JsonElement> theirs
    )
    {
        var shared = original.Keys.Where(key => mine.ContainsKey(key) && theirs.ContainsKey(key)).ToList();
        var myOrder = mine.Keys.Intersect(shared).ToList();
        var theirOrder = theirs.Keys.Intersect(shared).ToList();
        var isMineReordered = !myOrder.SequenceEqual(shared);
        if (isMineReordered && !theirOrder.SequenceEqual(shared) && !theirOrder.SequenceEqual(myOrder))
        {
            return null;
        }

        // An item that only the other side has goes before the item that follows it there.
        var (leading, other) = isMineReordered ? (mine, theirs) : (theirs, mine);
        var order = leading.Keys.ToList();
        var next = order.Count;
        foreach (var key in other.Keys.Reverse())
        {
            if (leading.ContainsKey(key))
            {
                next = order.IndexOf(key);
            }
            else
            {
                order.Insert(next, key);
            }
        }

        return order;
    }

    /// <summary>Returns the fields or items of each value by key, or null unless all have the same structure.</summary>
    private static List<OrderedDictionary<string, JsonElement>>? Split(params JsonElement[] values)
    {
        if (values.All(value => value.ValueKind is JsonValueKind.Object))
        {
            return [.. values.Select(ListFields)];
        }

        if (!values.All(value => value.ValueKind is JsonValueKind.Array))
        {
            return null;
        }

        return KeyFields
            .Select(field =>
                values.Select(list => ListItems(list, field)).OfType<OrderedDictionary<string, JsonElement>>().ToList()
            )
            .FirstOrDefault(lists => lists.Count == values.Length);
    }

    private static OrderedDictionary<string, JsonElement> ListFields(JsonElement value) =>
        new(value.EnumerateObject().Select(field => KeyValuePair.Create(field.Name, field.Value)));

    private static OrderedDictionary<string, JsonElement>? ListItems(JsonElement list, string keyField)
    {
        OrderedDictionary<string, JsonElement> items = [];
        foreach (var item in list.EnumerateArray())
        {
            if (
                item.ValueKind is not JsonValueKind.Object
                || !item.TryGetProperty(keyField, out var key)
                || key.ValueKind is not (JsonValueKind.String or JsonValueKind.Number)
                || !items.TryAdd(key.ToString(), item)
            )
            {
                return null;
            }
        }

        return items;
    }

    private static string GetPath(string path, JsonElement parent, string key)
    {
        if (parent.ValueKind is JsonValueKind.Array)
        {
            return $"{path}[{key}]";
        }

        return path.Length == 0 ? key : $"{path}.{key}";
    }

    private static bool AreEqual(JsonElement first, JsonElement second) =>
        first.ValueKind == second.ValueKind
        && (first.ValueKind is JsonValueKind.Undefined || JsonElement.DeepEquals(first, second));
}
