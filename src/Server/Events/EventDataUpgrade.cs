namespace Jarvis.Server.Events;

/// <summary>
/// Gives the fields in the data of stored events their current names. A migration cannot do that, because the hash
/// chain covers the stored text.
/// </summary>
internal static class EventDataUpgrade
{
    private static readonly (string Old, string New)[] ProblemFields =
    [
        ("why", "evidence"),
        ("what", "label"),
        ("seen", "value"),
        ("limit", "expected"),
        ("inWords", "description"),
        ("guess", "modelCause"),
    ];

    /// <summary>The renamed fields by event family. New events of a family must not use its old names.</summary>
    private static readonly Dictionary<string, (string Old, string New)[]> RenamedFields = new(StringComparer.Ordinal)
    {
        ["alert"] = ProblemFields,
        ["incident"] = ProblemFields,
        ["finding"] = ProblemFields,
        ["round"] = [("words", "summary"), ("what", "source"), ("findings", "recommendations")],
        ["camera"] = [("why", "reason")],
        ["home"] = [("why", "reason")],
        ["terminal"] = [("bytesSaid", "outputBytes"), ("recordingTrouble", "recordingError")],
    };

    public static string Apply(string type, string json)
    {
        var family = type.Split('.')[0];
        foreach (var (oldName, newName) in RenamedFields.GetValueOrDefault(family, []))
        {
            // Quotes within a JSON string are escaped, so only the name of a field can match.
            json = json.Replace($"\"{oldName}\":", $"\"{newName}\":", StringComparison.Ordinal);
        }

        return json;
    }
}
