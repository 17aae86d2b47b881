using System.Text.Json.Nodes;

namespace Jarvis.Safety;

/// <summary>One guest's part of a <see cref="GuestTable"/>.</summary>
internal sealed record GuestRows(IReadOnlyList<JsonObject> Rows, bool IsTrusted)
{
    private const string ItemsField = "items";

    /// <summary>The length as JSON, in which every character is ASCII.</summary>
    public int GetLength() => Rows.Sum(row => row.ToJsonString().Length + 1);

    public static GuestRows FromError(TargetState guest, string error) =>
        new([CreateRow(guest, new JsonObject { ["error"] = error })], IsTrusted: false);

    public static GuestRows FromResult(TargetState guest, object? result)
    {
        var isTrusted =
            result is IStructuredResult structured && ReferenceEquals(structured.WithoutUntrustedText(), result);
        return new(CreateRows(guest, OutputPolicy.Serialize(result)), isTrusted);
    }

    private static List<JsonObject> CreateRows(TargetState guest, JsonNode? result)
    {
        if (result is JsonArray list)
        {
            return [.. list.Select(item => CreateRow(guest, item))];
        }

        if (result is JsonObject fields && fields[ItemsField] is JsonArray items)
        {
            return CreateListRows(guest, items, fields);
        }

        var row = CreateRow(guest, result);
        if (JsonNode.DeepEquals(row["name"], row["guest"]))
        {
            row.Remove("name");
        }

        return [row];
    }

    /// <summary>What a result says beside its list, such as a warning, goes into the guest's first row.</summary>
    private static List<JsonObject> CreateListRows(TargetState guest, JsonArray items, JsonObject result)
    {
        List<JsonObject> rows = [.. items.Select(item => CreateRow(guest, item))];
        var remarks = result.Where(entry => entry.Key != ItemsField && !IsEmpty(entry.Value)).ToList();
        if (remarks.Count == 0)
        {
            return rows;
        }

        if (rows.Count == 0)
        {
            rows.Add(CreateRow(guest, new JsonObject()));
        }

        AddColumns(rows[0], "list", remarks);
        return rows;
    }

    private static bool IsEmpty(JsonNode? value) => value is null || value.ToJsonString() is "[]" or "0";

    private static JsonObject CreateRow(TargetState guest, JsonNode? value)
    {
        var row = new JsonObject
        {
            ["cluster"] = guest.Target.Cluster,
            ["vmid"] = ReadSelector.GetVmid(guest),
            ["guest"] = guest.Name,
            ["node"] = guest.Node,
        };
        if (value is not JsonObject fields)
        {
            row["result"] = value?.DeepClone();
            return row;
        }

        // The row's own value wins: a task can have run on another node.
        foreach (var (name, cell) in fields.Where(entry => entry.Value is not JsonObject))
        {
            row[name] = (cell ?? row[name])?.DeepClone();
        }

        foreach (var (name, cell) in fields)
        {
            if (cell is JsonObject nested)
            {
                AddColumns(row, name, nested);
            }
        }

        return row;
    }

    /// <summary>A column whose name is taken by another value gets the prefix.</summary>
    private static void AddColumns(JsonObject row, string prefix, IEnumerable<KeyValuePair<string, JsonNode?>> columns)
    {
        foreach (var (name, cell) in columns)
        {
            var isTaken = row[name] is { } existing && !JsonNode.DeepEquals(existing, cell);
            row[isTaken ? $"{prefix}.{name}" : name] = cell?.DeepClone();
        }
    }
}
