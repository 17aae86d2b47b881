using System.Text.Json;
using Jarvis.Integrations.Clusters;

namespace Jarvis.Assistant.Chat;

/// <summary>Creates the read of a guest that finds an argument of a change, such as a disk or a snapshot.</summary>
internal static class GuestLookupIntent
{
    public static Intent.ToolCalls Create(
        string tool,
        Mention guest,
        IReadOnlyList<ClusterView> clusters,
        bool isExact,
        Func<JsonElement, Intent> createChange
    )
    {
        return new([new(tool, TargetArguments.ForGuest(guest, clusters))], isExact) { Target = guest, Then = Answer };

        Intent Answer(IReadOnlyList<ToolAnswer> answers)
        {
            var change = answers switch
            {
                [{ Result: { } result }] => createChange(result),
                [var failed] => new Intent.DirectReply(ReadPresenter.DescribeOther(failed)),
                _ => new Intent.DirectReply("The lookup returned nothing."),
            };
            return change with { Subject = guest };
        }
    }
}
