using System.Text.Json.Serialization;
using System.Text.RegularExpressions;

namespace Jarvis.Safety;

/// <summary>A Proxmox task ID (UPID).</summary>
[JsonConverter(typeof(TextValueConverter<TaskId>))]
public readonly partial record struct TaskId : ITextValue<TaskId>
{
    private TaskId(string value) => Value = value;

    public string Value { get; }

    public static string Legal => "a task UPID (UPID:NODE:PID:PSTART:STARTTIME:TYPE:ID:USER:), at most 512 characters";

    public static bool TryParse(string text, out TaskId value)
    {
        var isValid = text.Length <= 512 && Pattern().IsMatch(text);
        value = isValid ? new(text) : default;
        return isValid;
    }

    public override string ToString() => Value;

    [GeneratedRegex(
        @"\AUPID:[a-zA-Z0-9](?:[a-zA-Z0-9\-]*[a-zA-Z0-9])?:[0-9A-Fa-f]{8}:[0-9A-Fa-f]{8,9}:[0-9A-Fa-f]{8}:[a-zA-Z0-9_\-]+:[^:\s/\p{C}]*:[^:\s/\p{C}]+:\z"
    )]
    private static partial Regex Pattern();
}
