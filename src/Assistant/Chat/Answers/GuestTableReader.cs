using System.Text.Json;
using System.Text.Json.Nodes;
using Jarvis.Integrations.LanguageModels;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Assistant.Chat;

/// <summary>Splits a <see cref="GuestTable"/> into the results of its guests, so that the tool's own declaration fits.</summary>
internal static class GuestTableReader
{
    private const string Items = "items";

    private static readonly string[] GuestColumns = ["cluster", "vmid", "guest", "node"];

    public static bool IsTable(JsonElement result) => result.ReadNumber("guestsRead") is not null;

    /// <summary>Whether the row only says why its guest could not be read.</summary>
    public static bool IsFailure(JsonElement row) =>
        row.ReadString("error") is not null && row.EnumerateObject().Count() <= GuestColumns.Length + 1;

    public static IEnumerable<ResultNode> Split(ResultNode table) =>
        from row in table.Json.ReadRows()
        where !IsFailure(row)
        group row by (Cluster: row.ReadString("cluster"), Vmid: row.ReadNumber("vmid")) into rows
        let arguments = JsonObject.Create(table.Arguments.Json)!.With("cluster", rows.Key.Cluster)
        let result = JsonSerializer.SerializeToElement(Restore([.. rows], table.Member))
        select ResultNode.Create(result, table.Member.Type, arguments.With("guest", (int?)rows.Key.Vmid));

    /// <summary>The table has one row for each item of a list, and the fields of nested objects as columns.</summary>
    private static JsonObject Restore(List<JsonElement> rows, ResultMember type)
    {
        var result = Nest(rows[0], type);
        if (type.Find(Items) is { IsList: true } items)
        {
            // A guest without items has a row if its result says something beside the list.
            var ownField = items.Members.Select(member => member.Name).Except(GuestColumns).FirstOrDefault()
                ?? "result";
            result[Items] = new JsonArray([
                .. rows.Where(row => row.TryGetProperty(ownField, out _)).Select(row => Nest(row, items)),
            ]);
        }

        return result;
    }

    private static JsonObject Nest(JsonElement row, ResultMember type)
    {
        var result = JsonObject.Create(row)!;
        var nested = type.Members.Where(member => member.IsDictionary || !member.IsList && member.Members.Any());
        foreach (var member in nested.Where(member => !result.ContainsKey(member.Name)))
        {
            var fields = new JsonObject();
            foreach (var column in row.EnumerateObject())
            {
                var name = column.Name.Split('.')[^1];
                if (column.Name == name || column.Name == $"{member.Name}.{name}")
                {
                    fields[name] = JsonSerializer.SerializeToNode(column.Value);
                }
            }

            result[member.Name] = fields;
        }

        return result;
    }
}
