using System.Text.Json.Nodes;

namespace Jarvis.Integrations.Clusters;

/// <summary>Reduces an answer to the requested fields and to a size.</summary>
internal static class AnswerTrimmer
{
    /// <summary>Keeps these fields of an object or of each row. A name such as <c>net</c> selects all devices of that kind.</summary>
    public static void SelectFields(JsonNode? answer, IReadOnlyList<string> fields, bool hasPendingRows)
    {
        bool IsSelected(string key) => fields.Contains(key) || fields.Contains(GuestDevice.GetKind(key));

        switch (answer)
        {
            case JsonArray rows when hasPendingRows:
                rows.RemoveAll(row => !IsSelected($"{(row as JsonObject)?["key"]}"));
                break;
            case JsonArray rows:
                foreach (var row in rows)
                {
                    SelectFields(row, fields, hasPendingRows);
                }

                break;
            // The guest agent wraps its answers.
            case JsonObject { Count: 1 } wrapper when wrapper["result"] is { } result && !IsSelected("result"):
                SelectFields(result, fields, hasPendingRows);
                break;
            case JsonObject members:
                foreach (var key in members.Select(member => member.Key).Where(key => !IsSelected(key)).ToList())
                {
                    members.Remove(key);
                }

                break;
        }
    }

    /// <summary>Removes the last rows and the largest fields until the answer fits, and returns their number.</summary>
    public static int Fit(JsonNode? answer, int maxBytes) =>
        answer switch
        {
            JsonArray rows => FitRows(rows, maxBytes),
            JsonObject members => FitMembers(members, maxBytes),
            _ => 0,
        };

    public static int GetSize(JsonNode? node) => node?.ToJsonString().Length ?? "null".Length;

    /// <summary>Keeps whole rows, because a part of a rule or job can mean something else. Only a single row is cut.</summary>
    private static int FitRows(JsonArray rows, int maxBytes)
    {
        var remaining = maxBytes - 1;
        var kept = rows.TakeWhile(row => (remaining -= GetSize(row) + 1) >= 0).Count();
        var removed = 0;
        if (kept == 0 && rows is [JsonObject or JsonArray, ..])
        {
            (kept, removed) = (1, Fit(rows[0], maxBytes - 2));
        }

        removed += rows.Count - kept;
        rows.RemoveRange(kept, rows.Count - kept);
        return removed;
    }

    private static int FitMembers(JsonObject members, int maxBytes)
    {
        var remaining = maxBytes - 1;
        var removed = 0;
        foreach (var (key, value) in members.OrderBy(member => GetSize(member.Value)).ToList())
        {
            var available = remaining - GetSize(key) - 2;
            var cut = Fit(value, available);
            var size = GetSize(value);
            if (size <= available)
            {
                (remaining, removed) = (available - size, removed + cut);
            }
            else
            {
                members.Remove(key);
                removed++;
            }
        }

        return removed;
    }
}
