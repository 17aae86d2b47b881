using System.Text.Json;
using System.Text.Json.Nodes;
using Jarvis.Gate.Hosting;
using Jarvis.Safety;

namespace Jarvis.Automation.Schedules;

/// <summary>Shows the arguments of a schedule without what other routes hide from the reader.</summary>
internal static class ScheduleArguments
{
    public static JsonElement Show(string tool, Tier tier, string arguments, string owner, Caller reader)
    {
        var isViewer = reader.Role < Role.Operator;
        if ((isViewer && tier is Tier.Orange) || !PersonalCalls.IsVisible(tool, owner, reader.Person, reader.Role))
        {
            return JsonElement.Parse("{}");
        }

        // An argument can be the notes of a guest, a snapshot or a backup.
        var redactor = SecretRedactor.Default;
        return JsonElement.Parse(
            isViewer ? redactor.Redact(JsonNode.Parse(arguments), redactor.RedactNotes)!.ToJsonString() : arguments
        );
    }
}
