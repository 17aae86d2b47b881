using System.Text.Json;
using System.Text.Json.Nodes;
using Jarvis.Integrations.Clusters;

namespace Jarvis.Assistant.Chat;

/// <summary>Answers "update postgres" without a model, if the parser has no action for it.</summary>
internal static class GuestUpdateOffer
{
    public const string Tool = ScheduleIntentParser.UpdateTool;

    /// <summary>Returns the offer, or <paramref name="parsed"/> if the message has another meaning.</summary>
    public static Intent Resolve(Utterance message, Intent parsed)
    {
        var isUnanswered = parsed is Intent.Unrecognized or Intent.DirectReply { IsDeadEnd: true };
        if (!isUnanswered)
        {
            return parsed;
        }

        var request = new ClusterScope(message).RemovePlace();
        if (
            request.NamedResources is not [{ Guest: { } guest } target]
            || ScheduleIntentParser.FindGuestTool(request) is not Tool
        )
        {
            return parsed;
        }

        if (target.Or.Count > 0)
        {
            return AmbiguousName.Ask(target, message.Clusters);
        }

        if (guest.Template)
        {
            return RefuseTemplate(guest);
        }

        var arguments = new JsonObject { ["guest"] = guest.Vmid, ["cluster"] = target.Cluster };
        var name =
            message.Clusters.Count > 1
                ? $"{guest.DisplayName} in {ClusterNames.Find(message.Clusters, target.Cluster)}"
                : guest.DisplayName;
        var title = $"Update the packages of {name}";
        return new Intent.Suggestion($"Nothing has changed yet: use the button to review and run the update of {name}.")
        {
            Offer = new(Tool, JsonElement.Parse(arguments.ToJsonString()), title),
            Subject = target,
        };
    }

    public static Intent.DirectReply RefuseTemplate(GuestView template) =>
        new($"Cannot update {template.DisplayName}. It is a template and cannot run.");
}
