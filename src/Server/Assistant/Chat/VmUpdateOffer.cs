using System.Text.Json;
using System.Text.Json.Nodes;
using Jarvis.Server.Assistant.Intents;
using Jarvis.Server.Assistant.Intents.Parsing;

namespace Jarvis.Server.Assistant.Chat;

/// <summary>Answers "update postgres" for a VM without a model. The parser only upgrades containers.</summary>
internal static class VmUpdateOffer
{
    public const string Tool = "safe_update_guest";

    /// <summary>Returns the offer, or <paramref name="parsed"/> if the message has another meaning.</summary>
    public static Intent Resolve(Utterance message, Intent parsed)
    {
        var isUnanswered = parsed is Intent.Unrecognized or Intent.DirectReply { IsDeadEnd: true };
        var task = isUnanswered ? ScheduleIntentParser.ParseGuestTask(new ClusterScope(message).RemovePlace()) : null;
        if (task is not { Requests: [{ Tool: Tool }], Target: { Guest: { } guest } target })
        {
            return parsed;
        }

        var arguments = new JsonObject { ["guest"] = guest.Vmid, ["cluster"] = target.Cluster };
        var title = $"Update the packages of {guest.DisplayName}";
        return new Intent.Suggestion(
            $"Nothing has changed yet: use the button to review and run the update of {guest.DisplayName}."
        )
        {
            Offer = new(Tool, JsonElement.Parse(arguments.ToJsonString()), title),
            Subject = target,
        };
    }
}
